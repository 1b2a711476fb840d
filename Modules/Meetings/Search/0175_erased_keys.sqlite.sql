-- A table without content only marks a deleted row, and leaves its keys in the file. This one erases them.
create virtual table search_keys_kept using fts5 (keys, detail = none, columnsize = 0, tokenize = 'ascii');
create virtual table temp.search_terms using fts5vocab (main, search_keys, instance);
insert into search_keys_kept (rowid, keys) select doc, group_concat(term, ' ') from temp.search_terms group by doc;
drop table temp.search_terms;
drop table search_keys;
alter table search_keys_kept rename to search_keys;
insert into search_keys (search_keys, rank) values ('secure-delete', 1);

create trigger search_text_delete after delete on search_text
begin
    delete from search_keys where rowid = old.id;
end;
