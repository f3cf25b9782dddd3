import { useSignal } from '@preact/signals';
import type { UserList } from '@streambus/console/schemas';
import { send } from '../../api/request.ts';
import { useResource } from '../../api/resource.ts';
import { ConfirmDialog } from '../../parts/confirm-dialog.tsx';
import { FormDialog } from '../../parts/dialog.tsx';
import { EmptyState } from '../../parts/empty-state.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { Field } from '../../parts/field.tsx';
import { notify } from '../../parts/notices.tsx';
import { Table } from '../../parts/table.tsx';
import { Text } from '../../parts/text.tsx';
import { linkTo } from '../../shell/router.ts';
import { AccessHeader } from './access-tabs.tsx';

type OpenDialog = { readonly kind: 'add' } | { readonly kind: 'password' | 'remove'; readonly user: string };

const pathOf = (user: string): string => `/users/${encodeURIComponent(user)}`;

/** The users that authenticate with a password. */
export function UsersView() {
  const { value, error, refresh } = useResource<UserList>('/users');
  const asked = useSignal<OpenDialog | undefined>(undefined);
  const users = value.value?.users;
  const ask = (next: OpenDialog) => () => {
    asked.value = next;
  };
  const close = (): void => {
    asked.value = undefined;
  };
  return (
    <>
      <AccessHeader current="Users">
        <button type="button" class="primary" onClick={ask({ kind: 'add' })}>
          Add user
        </button>
      </AccessHeader>
      <ErrorText error={error.value} />
      {users?.length === 0 && (
        <EmptyState title="No users yet">
          <p>Users authenticate on listeners with SASL. Clients with a certificate need no user here.</p>
        </EmptyState>
      )}
      {users !== undefined && users.length > 0 && (
        <Table
          label="Users"
          rows={users}
          keyOf={({ user }) => user}
          columns={[
            { title: 'User', cell: ({ user }) => <Text value={user} /> },
            { title: 'Mechanisms', cell: ({ mechanisms }) => mechanisms.join(', ') },
            {
              title: 'Permissions',
              cell: ({ user }) => <a href={linkTo(['access', 'rules'], { principal: `User:${user}` })}>ACLs</a>,
            },
            {
              title: 'Change',
              cell: ({ user }) => (
                <span class="toolbar">
                  <button type="button" class="plain" onClick={ask({ kind: 'password', user })}>
                    Password
                  </button>
                  <button type="button" class="plain" onClick={ask({ kind: 'remove', user })}>
                    Remove
                  </button>
                </span>
              ),
            },
          ]}
        />
      )}
      {asked.value !== undefined && <UserDialog asked={asked.value} onClose={close} onDone={refresh} />}
    </>
  );
}

function UserDialog({
  asked,
  onClose,
  onDone,
}: {
  readonly asked: OpenDialog;
  readonly onClose: () => void;
  readonly onDone: () => void;
}) {
  if (asked.kind === 'remove') {
    const remove = async (): Promise<void> => {
      await send('DELETE', pathOf(asked.user));
      notify(`Removed ${asked.user}.`);
      onDone();
    };
    return (
      <ConfirmDialog action="Remove user" name={asked.user} onConfirm={remove} onClose={onClose}>
        The user can no longer authenticate. Its connections are closed, and its ACLs are kept.
      </ConfirmDialog>
    );
  }
  const save = async (fields: FormData): Promise<void> => {
    const user = asked.kind === 'add' ? String(fields.get('user')) : asked.user;
    await send('PUT', pathOf(user), { password: String(fields.get('password')) });
    notify(asked.kind === 'add' ? `Added ${user}.` : `Changed the password of ${user}.`);
    onDone();
  };
  const title = asked.kind === 'add' ? 'Add a user' : `Change the password of ${asked.user}`;
  return (
    <FormDialog title={title} submit={asked.kind === 'add' ? 'Add user' : 'Save'} onSubmit={save} onClose={onClose}>
      {asked.kind === 'add' && (
        <Field label="User" hint="A user that exists already gets the new password">
          <input name="user" required autocomplete="off" spellcheck={false} />
        </Field>
      )}
      <Field label="Password">
        <input name="password" type="password" required autocomplete="new-password" />
      </Field>
    </FormDialog>
  );
}
