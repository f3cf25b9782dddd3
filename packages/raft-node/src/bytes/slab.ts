/** Size of a buffer that small arrays share. */
const slabBytes = 64 * 1024;
/** Larger arrays are allocated separately, which is just as fast. */
const maxSharedBytes = 4 * 1024;

let slab = new Uint8Array(0);
let used = 0;

/**
 * Allocates zeroed bytes. Small arrays share one piece of memory, which is freed when none of them is in use.
 * Allocating and collecting separate arrays would take longer than filling them with a proposal.
 */
export function allocate(length: number): Uint8Array {
  if (length > maxSharedBytes) return new Uint8Array(length);
  if (length > slab.length - used) {
    slab = new Uint8Array(slabBytes);
    used = 0;
  }
  used += length;
  return slab.subarray(used - length, used);
}

/** Copies received data that go into the log. A view would keep the socket's whole buffer in memory until the next snapshot. */
export function copyOf(data: Uint8Array): Uint8Array {
  const copy = allocate(data.length);
  copy.set(data);
  return copy;
}
