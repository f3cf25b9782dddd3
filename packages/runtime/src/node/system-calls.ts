/** System calls that Node does not offer. They are non-blocking: none of them waits for a disk or for a peer. */
export interface SystemCalls {
  /**
   * Sends a part of a file from the page cache, by sendfile(2).
   *
   * @param socket - the descriptor of a non-blocking socket
   * @returns how many bytes the system has taken: 0 if the socket is full or fails
   */
  sendFile(socket: number, file: number, position: number, sizeBytes: number): number;
  /** Whether a part of a file is in the page cache. */
  isCached(file: number, position: number, sizeBytes: number): boolean;
}

/** The architectures on which file offsets (off_t) are always 64 bits. */
const architectures: readonly string[] = ['x64', 'arm64'];

/**
 * Errors that concern one socket. Any other error means that the system does not allow this process to use sendfile.
 */
const socketErrors = ['EAGAIN', 'EINTR', 'EPIPE', 'ECONNRESET', 'ENOTCONN', 'ETIMEDOUT', 'EBADF'] as const;

let calls: SystemCalls | undefined;
let loading: Promise<void> | undefined;

/**
 * Returns the system calls, if they are loaded. The first call of this function begins to load them, because most
 * processes never need them.
 *
 * @returns undefined until then, and where the system or the optional library `koffi` does not offer them
 */
export function loadedSystemCalls(): SystemCalls | undefined {
  loading ??= load().then(
    (loaded) => {
      calls = loaded;
    },
    // Optional: without the library, files are read and written to sockets.
    () => {},
  );
  return calls;
}

/** Resolves when {@link loadedSystemCalls} has its final value. */
export async function whenSystemCallsAreLoaded(): Promise<void> {
  loadedSystemCalls();
  await loading;
}

async function load(): Promise<SystemCalls | undefined> {
  if (process.platform !== 'linux' || !architectures.includes(process.arch)) return undefined;
  // An application's bundler accepts a missing package only where it sees the `catch`. Next.js also needs the
  // comment, which both webpack and Turbopack obey.
  const koffi = (await import(/* webpackIgnore: true */ 'koffi').catch(() => undefined))?.default;
  if (koffi === undefined) return undefined;
  const library = koffi.load(null);
  const sendfile = library.func('int64_t sendfile(int socket, int file, _Inout_ int64_t *position, size_t count)');
  // Addresses are passed as numbers, since nothing here reads the memory at them.
  const mmap = library.func('int64_t mmap(int64_t at, size_t length, int access, int flags, int file, int64_t from)');
  const munmap = library.func('int munmap(int64_t address, size_t length)');
  const mincore = library.func('int mincore(int64_t address, size_t length, _Out_ uint8_t *pages)');
  const pageBytes: number = library.func('int getpagesize()')();
  const expected = socketErrors.map((name) => koffi.os.errno[name]);
  const readable = 1;
  const shared = 1;
  let pages = new Uint8Array(0);
  return {
    sendFile(socket, file, position, sizeBytes) {
      const sent = Number(sendfile(socket, file, [position], sizeBytes));
      if (sent >= 0) return sent;
      if (!expected.includes(koffi.errno())) calls = undefined;
      return 0;
    },
    isCached(file, position, sizeBytes) {
      const skipped = position % pageBytes;
      const length = skipped + sizeBytes;
      const count = Math.ceil(length / pageBytes);
      if (pages.length < count) pages = new Uint8Array(count);
      // Mapped pages are not touched: reading one would wait for the disk.
      const address = Number(mmap(0, length, readable, shared, file, position - skipped));
      if (address < 0) return false;
      const isKnown = mincore(address, length, pages) === 0;
      munmap(address, length);
      return isKnown && !pages.subarray(0, count).includes(0);
    },
  };
}
