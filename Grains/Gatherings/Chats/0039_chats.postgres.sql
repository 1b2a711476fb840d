-- So that a part of a large video is read without the rest.
alter table media_blob alter column bytes set storage external;
