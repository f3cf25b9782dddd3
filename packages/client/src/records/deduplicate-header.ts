/** Apart from the options that set it, so that the admin operations can use it without loading their schemas. */
export const deduplicateHeader = 'streambus.deduplicate';
