-- Copies of the pages that were on stage while a lesson was spoken, numbered from 1. name is that of their deck.
create table lesson_page (
    lesson ctext not null,
    page bigint not null,
    name ctext not null,
    text ctext not null,
    small ctext,
    large ctext,
    primary key (lesson, page)
);
create index lesson_page_small on lesson_page (small);
create index lesson_page_large on lesson_page (large);

-- When which page is shown, as JSON.
alter table lesson add column cues ctext;
