-- Keys of the counts of running anonymous polls. Unlogged: neither the server's log nor a base backup has them.
create unlogged table poll_key (
    gathering ctext not null,
    poll ctext not null,
    key bytea not null,
    primary key (gathering, poll)
);
