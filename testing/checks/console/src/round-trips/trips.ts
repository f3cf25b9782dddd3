import { adminTrips } from './admin-trips.ts';
import { formTrips } from './form-trips.ts';
import type { Trips } from './installation.ts';
import { recordTrips } from './record-trips.ts';

/** Every round trip. A title has the form `EXPORTER → IMPORTER`. */
export const trips: Trips = { ...recordTrips, ...formTrips, ...adminTrips };
