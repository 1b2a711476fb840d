-- The zips of a job that needs several. Its own media then stays null, so that no release serves one as the whole.
create table handbook_part (
    job ctext not null,
    part bigint not null,
    books bigint not null,
    media ctext not null,
    primary key (job, part)
);
