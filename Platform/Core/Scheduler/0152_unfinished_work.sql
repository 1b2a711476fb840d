-- Work that a person waits for, until it ends. id is that of the film, deck or zip, and job is what resumes it.
create table unfinished_work (
    id ctext not null primary key,
    job ctext not null,
    -- The uploaded file that it starts from.
    media ctext,
    attempts bigint not null,
    alive_at bigint not null
);
create index unfinished_work_media on unfinished_work (media);
