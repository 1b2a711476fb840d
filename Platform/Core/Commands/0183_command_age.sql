-- Commands are deleted by their age.
create index command_at on command (at);
