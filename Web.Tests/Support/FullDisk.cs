using Dapper;
using Platform.Storage;

namespace Web.Tests.Support;

/// <summary>Makes every change of a row fail with the database's own error for a full disk, until it is disposed of.</summary>
internal sealed class FullDisk(HubDatabase database) : IAsyncDisposable
{
    private static readonly string[] Changes = ["insert", "update", "delete"];

    public static async Task<FullDisk> FillAsync(HubDatabase database)
    {
        var disk = new FullDisk(database);
        if (!await database.HasTableAsync("disk_full", default))
        {
            await disk.SetTriggersAsync();
        }

        await disk.RunAsync("insert into disk_full values (null)");
        return disk;
    }

    public async ValueTask DisposeAsync() => await RunAsync("delete from disk_full");

    private async Task SetTriggersAsync()
    {
        if (database.Product == "sqlite")
        {
            // Orleans and the search index write by ways that take no such trigger.
            var tables = await database.Query<string>(
                $"select name from pragma_table_list where type = 'table' and schema = 'main' and name not like 'sqlite%' and name not like 'orleans%'"
            );
            var triggers =
                from table in tables
                from change in Changes
                select $"create trigger \"full_{change}_{table}\" before {change} on \"{table}\" begin update disk_full set filler = zeroblob(20000000); end;";
            var pages = await database.First<long>($"select page_count + 4000 from pragma_page_count");
            await RunAsync(
                $"begin; create table disk_full (filler blob); {string.Concat(triggers)} commit; pragma max_page_count = {pages}"
            );
            return;
        }

        await RunAsync(
            """
            create function refuse_if_full() returns trigger language plpgsql as $$ begin
                if exists (select 1 from disk_full) then raise disk_full; end if;
                return null;
            end $$;
            do $$ declare name text; begin
                for name in select tablename from pg_tables where schemaname = current_schema() and tablename not like 'orleans%' loop
                    execute format('create trigger full_disk after insert or update or delete on %I for each row execute function refuse_if_full()', name);
                end loop;
            end $$;
            create table disk_full (filler bytea);
            """
        );
    }

    private async Task RunAsync(string sql)
    {
        using var lease = await database.WriteAsync(default);
        await lease.Connection.ExecuteAsync(sql);
    }
}
