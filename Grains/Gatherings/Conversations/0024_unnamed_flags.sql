-- What waits for an officer, and what was hidden of a member's own: read whenever somebody comes back.
create index message_hidden on message (gathering, target) where kind = 'Hidden';
create index flag_open on flag (gathering, seq) where settled is null;
create index appeal_open on appeal (gathering, seq) where restored is null;
