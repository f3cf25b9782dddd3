import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { cached, fetchBy, runOrThrow } from '@streambus-testing/harness';

export const filesPackage = 'google-proto-files@6.1.0';

/** gRPC's build of protoc 35.1. */
const protocPackage = 'grpcio-tools==1.86.1';

/** Resolves with the directory that imports are relative to. The package's dependencies are not needed. @throws MissingError */
export function installProtoFiles(): Promise<string> {
  return cached('googleapis', [filesPackage], async (directory) => {
    const name = await fetchBy('npm', 'pack', filesPackage, '--pack-destination', directory, '--silent');
    const archive = join(directory, name.trim());
    await runOrThrow('tar', '--extract', '--file', archive, '--directory', directory, '--strip-components', '1');
    await rm(archive);
  });
}

/** Resolves with the directory from which Python loads the module `grpc_tools.protoc`. @throws MissingError */
export async function installProtoc(): Promise<string> {
  const python = await fetchBy('python3', '-c', 'import sys, sysconfig; print(sys.version, sysconfig.get_platform())');
  return cached('protoc', [protocPackage, python], async (directory) => {
    const options = ['--quiet', '--disable-pip-version-check', '--no-deps', '--target', directory];
    await fetchBy('python3', '-m', 'pip', 'install', ...options, protocPackage);
  });
}
