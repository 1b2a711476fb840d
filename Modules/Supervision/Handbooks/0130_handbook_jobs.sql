-- A zip of a committee's handbooks, one for each person and committee. posts is what the requester held when asking.
-- alive_at is when the process that makes it last said so.
create table handbook_job (
    id ctext not null primary key,
    node ctext not null,
    requester ctext not null,
    posts ctext not null,
    first_day ctext not null,
    last_day ctext not null,
    state ctext not null,
    total bigint not null,
    done bigint not null,
    media ctext,
    started_at bigint not null,
    alive_at bigint not null
);
create unique index handbook_job_requester on handbook_job (requester, node);
