import {
  aclProblem,
  alterQuotas,
  createAcls,
  deleteAcls,
  deleteUser,
  describeAcls,
  listQuotas,
  listUsers,
  setPassword,
} from '@streambus/client/admin';
import type { Random } from '@streambus/runtime';
import { scramMechanisms } from '@streambus/security';
import { ConsoleError, failAs } from '../http/console-error.ts';
import type { ConsoleApp } from '../http/environment.ts';
import { defineRoute, serve } from '../http/route.ts';
import {
  accessRule,
  accessRuleList,
  accessRuleQuery,
  newPassword,
  quotaChange,
  quotaList,
  userList,
} from '../schemas/access.ts';

export const accessRoutes = {
  users: defineRoute({
    method: 'GET',
    path: '/users',
    result: userList,
    summary: 'Lists the users that have a password.',
  }),
  setPassword: defineRoute({
    method: 'PUT',
    path: '/users/:user',
    body: newPassword,
    summary: 'Adds a user, or changes the password of one.',
  }),
  removeUser: defineRoute({
    method: 'DELETE',
    path: '/users/:user',
    summary: 'Removes a user, and closes its connections.',
  }),
  rules: defineRoute({
    method: 'GET',
    path: '/access-rules',
    query: accessRuleQuery,
    result: accessRuleList,
    summary: 'Lists ACLs.',
  }),
  addRule: defineRoute({
    method: 'POST',
    path: '/access-rules',
    body: accessRule,
    summary: 'Adds an ACL.',
  }),
  removeRule: defineRoute({
    method: 'DELETE',
    path: '/access-rules',
    query: accessRule,
    summary: 'Removes the ACL that has exactly these fields.',
  }),
  quotas: defineRoute({
    method: 'GET',
    path: '/quotas',
    result: quotaList,
    summary: 'Lists the quotas of clients.',
  }),
  changeQuotas: defineRoute({
    method: 'PATCH',
    path: '/quotas',
    body: quotaChange,
    summary: 'Changes the quotas of a user, a client id, both together, or an address.',
  }),
} as const;

export function addAccessRoutes(app: ConsoleApp, random: Pick<Random, 'bytes'>): void {
  const describe = 'Describe on the cluster';
  const alter = 'Alter on the cluster';
  serve(app, accessRoutes.users, async ({ context }) => {
    const users = await listUsers(context.var.cluster).catch(failAs('users', describe));
    return {
      users: users.map(({ user, credentials }) => ({
        user,
        mechanisms: scramMechanisms.filter((name) => credentials.some(({ mechanism }) => mechanism === name)),
      })),
    };
  });
  serve(app, accessRoutes.setPassword, ({ context, name, body }) =>
    setPassword(context.var.cluster, random, name('user'), body.password).catch(failAs(`user ${name('user')}`, alter)),
  );
  serve(app, accessRoutes.removeUser, async ({ context, name }) => {
    const [found] = await listUsers(context.var.cluster, [name('user')]).catch(failAs('users', describe));
    if (found === undefined) throw new ConsoleError(404, 'RESOURCE_NOT_FOUND', `there is no user ${name('user')}`);
    await deleteUser(context.var.cluster, found).catch(failAs(`user ${found.user}`, alter));
  });
  serve(app, accessRoutes.rules, async ({ context, query }) => {
    const acls = await describeAcls(context.var.cluster, query).catch(failAs('ACLs', describe));
    const rules = acls.map(({ principal, host, resourceName, ...kinds }) => ({
      principal,
      host,
      resourceName,
      ...kinds,
    }));
    return { rules: rules.sort((one, other) => (JSON.stringify(one) < JSON.stringify(other) ? -1 : 1)) };
  });
  serve(app, accessRoutes.addRule, async ({ context, body }) => {
    const problem = aclProblem(body);
    if (problem !== undefined) throw new ConsoleError(400, 'INVALID_REQUEST', problem);
    await createAcls(context.var.cluster, [body]).catch(failAs('ACL', alter));
  });
  serve(app, accessRoutes.removeRule, async ({ context, query }) => {
    const deleted = await deleteAcls(context.var.cluster, [query]).catch(failAs('ACL', alter));
    if (deleted.flat().length === 0)
      throw new ConsoleError(404, 'RESOURCE_NOT_FOUND', 'there is no ACL with these fields');
  });
  serve(app, accessRoutes.quotas, async ({ context }) => ({
    quotas: await listQuotas(context.var.cluster).catch(failAs('quotas', 'DescribeConfigs on the cluster')),
  }));
  serve(app, accessRoutes.changeQuotas, ({ context, body }) =>
    alterQuotas(context.var.cluster, body, Object.entries(body.values)).catch(
      failAs('quota', 'AlterConfigs on the cluster'),
    ),
  );
}
