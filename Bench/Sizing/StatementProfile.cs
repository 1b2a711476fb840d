using System.Text.RegularExpressions;
using Bench.Faults.Cluster;
using Npgsql;
using Spectre.Console;

namespace Bench.Sizing;

/// <summary>Which statements took PostgreSQL's time, by its own extension <c>pg_stat_statements</c>.</summary>
internal sealed partial class StatementProfile(string database, int most)
{
    private const int TextMost = 260;

    /// <summary>Restarts the server with the extension, so call it before anybody else connects.</summary>
    public static async Task<StatementProfile> PrepareAsync(ClusterStage stage, int most)
    {
        var profile = new StatementProfile($"{stage.Storage.Postgres};Pooling=false", most);
        await stage.Postgres.CountStatementsAsync(stage.Storage.Postgres!);
        await profile.ExecuteAsync("alter system set pg_stat_statements.track_planning = on");
        await profile.ExecuteAsync("select pg_reload_conf()");
        return profile;
    }

    public Task BeginAsync() => ExecuteAsync("select pg_stat_statements_reset()");

    public async Task ShowAsync(int members)
    {
        await using var source = NpgsqlDataSource.Create(database);
        await using var command = source.CreateCommand(
            """
            select calls, plans, total_plan_time, total_exec_time, query from pg_stat_statements
            union all select cast(sum(calls) as bigint), cast(sum(plans) as bigint), sum(total_plan_time),
                sum(total_exec_time), 'all' from pg_stat_statements
            """
        );
        await using var rows = await command.ExecuteReaderAsync();
        var statements = new List<(double Calls, double Plans, double Planning, double Running, string Text)>();
        while (await rows.ReadAsync())
        {
            statements.Add(
                (
                    rows.GetInt64(0),
                    rows.GetInt64(1),
                    rows.GetDouble(2),
                    rows.GetDouble(3),
                    Spaces().Replace(rows.GetString(4), " ")
                )
            );
        }

        AnsiConsole.WriteLine(
            $"{statements.Count - 1} different statements; for each member:{Environment.NewLine}  calls   plans  planning, ms  running, ms"
        );
        foreach (
            var (calls, plans, planning, running, text) in statements
                .OrderByDescending(static it => it.Planning + it.Running)
                .Take(most + 1)
        )
        {
            await Console.Error.WriteLineAsync(
                $"{calls / members, 7:F2} {plans / members, 7:F2} {planning / members, 13:F2} {running / members, 12:F2}  {text[..Math.Min(text.Length, TextMost)]}"
            );
        }
    }

    private async Task ExecuteAsync(string sql)
    {
        await using var source = NpgsqlDataSource.Create(database);
        await using var command = source.CreateCommand(sql);
        await command.ExecuteNonQueryAsync();
    }

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();
}
