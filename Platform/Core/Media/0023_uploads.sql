-- What a member has uploaded today is asked before each upload.
create index media_owner on media (owner, created_at);
