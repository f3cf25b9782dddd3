import {
  type Clock,
  delay,
  type Logger,
  type Random,
  reportIfProgrammingError,
  rethrowProgrammingError,
  type Startable,
  toError,
} from '@streambus/runtime';
import { assertNoWriteTransforms, type VersionProblem } from '@streambus/schemas';
import type { Budget, BudgetUser } from '@streambus/service';
import { stringifyInTurns } from '../base/long-json.ts';
import { longCharacters, yieldIfLong } from '../base/long-text.ts';
import { errorCodes, RegistryError, type RegistryErrorCode, refuse } from '../base/registry-error.ts';
import { TextBudget } from '../base/text-budget.ts';
import { checkBodySize } from '../http/body-limits.ts';
import { Query } from '../http/query.ts';
import { type Match, type Route, type RouteResponse, Router, readBody } from '../http/router.ts';
import { LogReader } from '../log/log-reader.ts';
import type { RegistryCaller, RegistryRequest, RegistryResponse, ResponseDelivery } from '../ports/request.ts';
import type { SchemaLog } from '../ports/schema-log.ts';
import { SchemaLogError } from '../ports/schema-log-error.ts';
import { compatibilityRoutes } from '../routes/compatibility.ts';
import { deleteRoutes } from '../routes/delete.ts';
import { schemaRoutes } from '../routes/read-schemas.ts';
import { subjectRoutes } from '../routes/read-subjects.ts';
import { registerRoutes } from '../routes/register.ts';
import { json } from '../routes/responses.ts';
import { checkAccess, type Services } from '../routes/services.ts';
import { settingRoutes } from '../routes/settings.ts';
import { Catalog } from '../schemas/catalog.ts';
import { countCharacters } from '../schemas/count-characters.ts';
import { findRecordSchema, type RecordSchema } from '../schemas/record-schema.ts';
import { SchemaPool } from '../schemas/schema-pool.ts';
import { SchemaTools } from '../schemas/schema-tools.ts';
import type { SchemaSource } from '../schemas/schema-work.ts';
import { resolvePathContext, resolveSubjectOrContext } from '../state/legacy-contexts.ts';
import {
  completeContext,
  defaultContext,
  normalizeContext,
  parseSubject,
  subjectInContext,
} from '../state/subject-name.ts';

const repeatAfterMs = 100;

export interface RegistryOptions {
  readonly log: SchemaLog;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly random: Random;
  /** The id of the Kafka cluster. Clients with a bearer token may ask for it. */
  readonly clusterId?: string;
  /** The version that `/v1/metadata/version` reports. */
  readonly version?: string;
  /** How long a request waits for a leader of `_schemas`, and for records that another broker has. Default 10,000. */
  readonly timeoutMs?: number;
  /** The total length of the bodies and long responses of all requests in progress. The default depends on the heap limit. */
  readonly maxHeldCharacters?: number;
  /** The memory for schemas and settings. New ones are refused beyond it; stored ones always load. Default: no limit. */
  readonly maxStateBytes?: number;
  /** The metadata level of the cluster. Schemas that older brokers cannot parse are refused. Default: the latest. */
  readonly metadataLevel?: () => number;
  /** Processes for schema work that outlive this registry. By default it has its own, and ends them when it stops. */
  readonly tools?: SchemaTools;
  /**
   * Sends a request to the broker that leads `_schemas`, whose registry receives it with `isForwarded`.
   *
   * @throws any error if there is no leader, or if it does not respond
   */
  forward(request: RegistryRequest, caller: RegistryCaller): Promise<RegistryResponse>;
}

/** A schema registry. Its state comes only from `_schemas`, and it handles requests without owning a socket. */
export class Registry implements Startable {
  readonly routes: readonly Pick<Route, 'method' | 'path'>[];
  readonly #options: RegistryOptions;
  readonly #timeoutMs: number;
  readonly #reader: LogReader;
  readonly #tools: SchemaTools;
  readonly #catalog: Catalog;
  readonly #router: Router;
  readonly #budget: TextBudget;

  constructor(options: RegistryOptions) {
    this.#options = options;
    this.#timeoutMs = options.timeoutMs ?? 10_000;
    this.#tools = options.tools ?? new SchemaTools(new SchemaPool(options.clock));
    this.#reader = new LogReader({ ...options, timeoutMs: this.#timeoutMs });
    this.#catalog = new Catalog(this.#tools, options.clock);
    this.#budget = new TextBudget(options.clock, options.maxHeldCharacters);
    const { clock, metadataLevel = () => Number.POSITIVE_INFINITY } = options;
    const services: Services = {
      clock,
      metadataLevel,
      reader: this.#reader,
      catalog: this.#catalog,
      budget: this.#budget,
    };
    const routes = [
      ...serverRoutes(options),
      ...subjectRoutes(services),
      ...schemaRoutes(services),
      ...registerRoutes(services),
      ...compatibilityRoutes(services),
      ...deleteRoutes(services),
      ...settingRoutes(services),
    ];
    this.routes = routes;
    this.#router = new Router(routes);
  }

  /** Starts reading the log. Requests wait until the existing records are loaded. */
  start(): Promise<void> {
    this.#reader.start();
    return Promise.resolve();
  }

  async stop(): Promise<void> {
    await Promise.all([this.#reader.stop(), this.#options.tools === undefined && this.#tools.stop()]);
  }

  /**
   * Handles a request. It never rejects, because errors are returned as responses. While `_schemas` has no leader, the
   * request waits for the next one, since most serializers do not retry. A GET also waits for room for its response.
   *
   * @param delivery - keeps the response in the budget until it is written
   */
  async handle(
    request: RegistryRequest,
    caller: RegistryCaller,
    delivery?: ResponseDelivery,
  ): Promise<RegistryResponse> {
    const { clock } = this.#options;
    const endMs = clock.monotonicMs() + this.#timeoutMs;
    await yieldIfLong(clock, request.body);
    for (;;) {
      const response = await this.#handleOnce(request, caller, delivery);
      if (caller.isForwarded || !mayRepeat(request, response) || clock.monotonicMs() >= endMs) return response;
      await delay(clock, repeatAfterMs);
    }
  }

  /**
   * Finds a schema for validating or displaying records. The result can be cached, because only its `subjects` change.
   *
   * @param id - the schema id, or the GUID that a record may carry instead
   * @param context - the context of the id, such as `.staging`
   * @returns undefined if the leader has no such schema either
   */
  async findSchema(id: number | string, context: string = defaultContext): Promise<RecordSchema | undefined> {
    const find = (): Promise<RecordSchema | undefined> =>
      findRecordSchema({ state: this.#reader.state, catalog: this.#catalog, clock: this.#options.clock }, id, context);
    const known = await find();
    if (known !== undefined) return known;
    await this.#reader.catchUp();
    return find();
  }

  /** The memory of the schemas and settings, and the subject that takes the most. */
  measure(): Pick<Budget, 'used' | 'largestUser'> {
    const largestUser = (): BudgetUser | undefined => {
      const subject = this.#reader.state.largestSubject();
      return subject && { name: subject.name, used: subject.heldBytes };
    };
    return { used: this.#reader.heldBytes, largestUser };
  }

  /** Waits for all registrations that were acknowledged before. @throws RegistryError if some may be missing */
  async catchUp(): Promise<void> {
    if (!(await this.#reader.catchUp())) refuseStale();
  }

  /** Like {@link findSchema}, but in the context where one of these subjects has the id. The default one comes first. */
  async findSchemaOfSubjects(id: number | string, names: readonly string[]): Promise<RecordSchema | undefined> {
    if (typeof id === 'string') return this.findSchema(id);
    await this.#reader.catchUp();
    const { state } = this.#reader;
    const hasId = (context: string): boolean =>
      [...(state.context(context).get(id)?.versions ?? [])].some(({ subject }) =>
        names.includes(parseSubject(subject).name),
      );
    const context = state.contextNames().find(hasId) ?? defaultContext;
    return findRecordSchema({ state, catalog: this.#catalog, clock: this.#options.clock }, id, context);
  }

  /**
   * Encodes a record as serializers do.
   *
   * @param json - the record, with bytes as `{"base64": "…"}`
   * @param message - the full name of a Protobuf message. Default: the first one of the schema
   * @throws SchemaError if the record does not match the schema, or a rule would transform it
   */
  async encodeRecord({ id, ...source }: RecordSchema, json: string, message?: string): Promise<Uint8Array> {
    assertNoWriteTransforms(source.ruleSet);
    return await this.#tools.encode(source.subjects[0] ?? '', plainSource(source), id, json, message);
  }

  /** Generates an example record for a schema, as JSON. @throws SchemaError if there is none, or only a large one */
  createExample(schema: RecordSchema): Promise<string> {
    return this.#tools.example(schema.subjects[0] ?? '', plainSource(schema));
  }

  /** Lists which records of a schema cannot be read with another one, in both directions. @throws SchemaError */
  compare(next: RecordSchema, earlier: RecordSchema): Promise<readonly VersionProblem[]> {
    return this.#tools.check(next.subjects[0] ?? '', 'FULL', plainSource(next), [plainSource(earlier)]);
  }

  async #handleOnce(
    request: RegistryRequest,
    caller: RegistryCaller,
    delivery: ResponseDelivery | undefined,
  ): Promise<RegistryResponse> {
    const contentType = chooseType(request.headers['accept']);
    const makeResponse = (status: number, body: string): RegistryResponse => ({
      status,
      headers: { 'content-type': contentType },
      body,
    });
    const share = this.#budget.openResponse(delivery);
    const reserve = (length: number): void => {
      // A deletion cannot be repeated, so its response must not be refused.
      if (request.method !== 'DELETE') share.reserve(length);
    };
    try {
      using held = this.#budget.open();
      held.add(request.body);
      const found = await this.#resolveNames(this.#router.find(request.method, request.path));
      // This comes before forwarding, which creates `_schemas`.
      authorize(found, caller);
      const isForwarded = found.route.isWrite && !this.#options.log.isLeader;
      const response = isForwarded
        ? await this.#forward(request, caller)
        : makeResponse(200, await this.#serialize(await this.#run(found, request, caller), reserve));
      reserve(response.body.length);
      await yieldIfLong(this.#options.clock, response.body);
      share.releaseWhenWritten();
      return response;
    } catch (error) {
      share.release();
      reportIfProgrammingError(error);
      const { code, message } = this.#describeError(error, request);
      const number = errorCodes[code];
      const status = Number(String(number).slice(0, 3));
      const refusal = makeResponse(
        status,
        JSON.stringify({ error_code: number, message: message.slice(0, longCharacters) }),
      );
      if (code !== 'METHOD_NOT_ALLOWED') return refusal;
      return { ...refusal, headers: { ...refusal.headers, allow: this.#router.methodsOf(request.path).join(', ') } };
    }
  }

  async #serialize(result: RouteResponse, reserve: (length: number) => void): Promise<string> {
    if ('text' in result) return result.text;
    // The value shares its strings with the state, and its JSON text is the first copy.
    reserve(countCharacters(result.json));
    return await stringifyInTurns(this.#options.clock, result.json);
  }

  /** Runs before authorization, because stored subjects decide what an alternative notation of a context means. */
  async #resolveNames({ route, parameters, context = defaultContext }: Match): Promise<Match> {
    const { subject = '' } = parameters;
    const mayBeContext = route.acceptsContext === true && completeContext(subject) !== subject;
    if (mayBeContext || normalizeContext(context) !== context) await this.#reader.catchUp();
    const { state } = this.#reader;
    return {
      route,
      parameters: mayBeContext ? { ...parameters, subject: resolveSubjectOrContext(state, subject) } : parameters,
      context: resolvePathContext(state, context),
    };
  }

  async #run(
    { route, parameters, context = defaultContext }: Match,
    request: RegistryRequest,
    caller: RegistryCaller,
  ): Promise<RouteResponse> {
    const { clock } = this.#options;
    // The limit of a body depends on what is stored.
    if (request.body.length > longCharacters) await this.#reader.catchUp();
    await checkBodySize(clock, request.body, this.#reader.state.largestExtras);
    await yieldIfLong(clock, request.body);
    const query = new Query(request.query);
    const body = await readBody(clock, request);
    const details = { parameters, query, body, caller, context, operation: route.operation };
    await yieldIfLong(clock, request.body);
    if (route.isLasting?.(details)) {
      try {
        return await route.run(details);
      } catch (error) {
        // This broker may lack the schema, or the subject that the client may read.
        if (!(error instanceof RegistryError) || !['SCHEMA_NOT_FOUND', 'FORBIDDEN'].includes(error.code)) throw error;
      }
    }
    if (await this.#reader.catchUp()) return route.run(details);
    // A write that seems to change nothing appends nothing, so the log cannot reveal that the state is stale.
    if (route.isWrite || route.needsLatest?.(details)) refuseStale();
    try {
      return await route.run(details);
    } catch (error) {
      if (error instanceof RegistryError && mayBeFromStaleState(error)) refuseStale();
      throw error;
    }
  }

  async #forward(request: RegistryRequest, caller: RegistryCaller): Promise<RegistryResponse> {
    if (caller.isForwarded) refuse('NO_LEADER', 'the leader of _schemas has changed; try again');
    try {
      return await this.#options.forward(request, caller);
    } catch (error) {
      rethrowProgrammingError(error);
      const reason = `the leader of _schemas cannot be reached: ${toError(error).message}`;
      throw new RegistryError('FORWARDING_FAILED', reason, error);
    }
  }

  #describeError(
    thrown: unknown,
    { method, path }: RegistryRequest,
  ): { readonly code: RegistryErrorCode; readonly message: string } {
    if (thrown instanceof RegistryError) return thrown;
    const error = toError(thrown);
    if (error instanceof SchemaLogError) {
      const code = error.code === 'NOT_LEADER' ? 'NO_LEADER' : 'STORE_FAILED';
      return { code, message: `the topic _schemas cannot be written: ${error.message}` };
    }
    this.#options.logger.error(
      { method, path, error: error.stack ?? error.message },
      'cannot handle a request to the schema registry',
    );
    return { code: 'STORE_FAILED', message: `the request failed: ${error.message}` };
  }
}

function authorize(
  { route, parameters: { subject = '' }, context = defaultContext }: Match,
  caller: RegistryCaller,
): void {
  if (route.operation !== undefined) checkAccess(caller, route.operation, subjectInContext(subject, context));
}

function refuseStale(): never {
  return refuse('NO_LEADER', 'the latest records of _schemas cannot be read');
}

/** Whether a missing record could cause an error: that of the schema, of a reference, or of a readable subject. */
function mayBeFromStaleState({ code }: RegistryError): boolean {
  return code.endsWith('_NOT_FOUND') || code === 'INVALID_SCHEMA' || code === 'FORBIDDEN';
}

/** The part of a schema that child processes need. */
function plainSource({ type, text, references }: Omit<RecordSchema, 'id'>): SchemaSource {
  return { type, text, references };
}

/** Whether a request had no effect for lack of a leader or of memory. A forwarded deletion may have been executed. */
function mayRepeat({ method, body: sent }: RegistryRequest, { status, body }: RegistryResponse): boolean {
  if (status === errorCodes.TOO_MANY_REQUESTS) return method === 'GET' && sent === '';
  if (status !== 500) return false;
  const isResponse = (code: RegistryErrorCode): boolean => body.startsWith(`{"error_code":${errorCodes[code]},`);
  return isResponse('NO_LEADER') || (isResponse('FORWARDING_FAILED') && method !== 'DELETE');
}

const mediaTypes = [
  'application/vnd.schemaregistry.v1+json',
  'application/vnd.schemaregistry+json',
  'application/json',
];

/** The first type that the client accepts. */
function chooseType(accept: string | undefined): string {
  return mediaTypes.find((type) => accept === undefined || accept.includes(type)) ?? (mediaTypes[0] as string);
}

function serverRoutes({ clusterId = '', version = 'unknown' }: RegistryOptions): readonly Route[] {
  const clusters = { 'kafka-cluster': clusterId, 'schema-registry-cluster': 'schema-registry' };
  return [
    { method: 'GET', path: '/', run: () => json({}) },
    { method: 'GET', path: '/v1/metadata/version', run: () => json({ version, commitId: 'unknown' }) },
    { method: 'GET', path: '/v1/metadata/id', run: () => json({ id: '', scope: { path: [], clusters } }) },
  ];
}
