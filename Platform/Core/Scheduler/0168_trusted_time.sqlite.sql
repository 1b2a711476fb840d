create trigger media_deleted after delete on media
begin
    insert into deleted_media (sha256) values (old.sha256) on conflict do nothing;
end;
