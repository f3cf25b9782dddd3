import { manageMirrors, type PeerHandler } from '@streambus/broker-api';
import type { MirrorService } from './mirror-service.ts';
import type { MirrorDependencies, MirrorSample } from './ports/dependencies.ts';
import type { MirrorRequest, MirrorResponse } from './requests/partition-reports.ts';

/** Copies topics from other clusters. The code for it is loaded when the cluster has the first mirror. */
export class Mirrors {
  readonly #dependencies: MirrorDependencies;
  readonly #unsubscribe: () => void;
  #loading: Promise<MirrorService> | undefined;
  #service: MirrorService | undefined;
  #isStopped = false;

  constructor(dependencies: MirrorDependencies) {
    this.#dependencies = dependencies;
    this.#unsubscribe = dependencies.store.subscribe((_delta, { resourceConfigs }) => {
      if (this.#loading === undefined && resourceConfigs.mirror.size > 0) void this.#load();
    });
  }

  /** Metrics of the mirrors that this broker runs. */
  get samples(): readonly MirrorSample[] {
    return this.#service?.samples ?? [];
  }

  /** Handles an authorized request. */
  async answer(request: MirrorRequest, version = 1): Promise<MirrorResponse> {
    return (await this.#load()).requests.answer(request, version);
  }

  /** Handles the requests of other brokers. */
  get peerHandler(): PeerHandler<typeof manageMirrors> {
    return {
      api: manageMirrors,
      handle: async (...request) => (await this.#load()).peerHandler.handle(...request),
    };
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#unsubscribe();
    (await this.#loading)?.stop();
  }

  #load(): Promise<MirrorService> {
    this.#loading ??= this.#create();
    return this.#loading;
  }

  async #create(): Promise<MirrorService> {
    const { MirrorService: Service } = await import('./mirror-service.ts');
    const service = new Service(this.#dependencies);
    if (this.#isStopped) service.stop();
    this.#service = service;
    return service;
  }
}
