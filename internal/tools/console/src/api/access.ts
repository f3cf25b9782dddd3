import type { Random } from '@streambus/runtime';
import { ConsoleError } from '../http/console-error.ts';
import type { ConsoleApp } from '../http/environment.ts';
import { defineRoute, serve } from '../http/route.ts';
import { addRule, listRules, removeRule } from '../operations/access-rules.ts';
import { changeQuotas, listQuotas } from '../operations/quotas.ts';
import { listUsers, removeUser, setPassword } from '../operations/users.ts';
import {
  accessRule,
  accessRuleList,
  accessRuleQuery,
  newPassword,
  quotaChange,
  quotaList,
  userList,
} from '../schemas/access.ts';

/** The routes for users, ACLs and quotas. */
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
    summary: 'Removes a user. Its connections stay open until they are closed for another reason.',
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

/** Adds the routes for users, ACLs and quotas. */
export function addAccessRoutes(app: ConsoleApp, random: Pick<Random, 'bytes'>): void {
  serve(app, accessRoutes.users, async ({ context }) => ({ users: await listUsers(context.var.cluster, null) }));
  serve(app, accessRoutes.setPassword, ({ context, name, body }) =>
    setPassword(context.var.cluster, random, name('user'), body.password),
  );
  serve(app, accessRoutes.removeUser, ({ context, name }) => removeUser(context.var.cluster, name('user')));
  serve(app, accessRoutes.rules, async ({ context, query }) => ({
    rules: await listRules(context.var.cluster, query),
  }));
  serve(app, accessRoutes.addRule, ({ context, body }) => addRule(context.var.cluster, body));
  serve(app, accessRoutes.removeRule, async ({ context, query }) => {
    if (await removeRule(context.var.cluster, query)) return;
    throw new ConsoleError(404, 'RESOURCE_NOT_FOUND', 'there is no ACL with these fields');
  });
  serve(app, accessRoutes.quotas, async ({ context }) => ({ quotas: await listQuotas(context.var.cluster) }));
  serve(app, accessRoutes.changeQuotas, ({ context, body }) => changeQuotas(context.var.cluster, body));
}
