using System.Text.Json;

namespace Platform.Organisation;

/// <summary>
/// Totals and lists of a subtree, at a cost that does not grow with it. An ordinary subtree is read as it is. A very large one
/// is added up from the counts of its districts, which <see cref="DistrictKeeper"/> renews where something has happened.
/// </summary>
public sealed class DistrictTotals(CommandRunner commands, HubDatabase database, TimeProvider clock) : IFeature
{
    public async Task<bool> IsWide(string path, CancellationToken cancellation = default) =>
        await database.First<bool>($"select alone from district where path = {path}", cancellation);

    public async Task<Tallied<T>> Read<T>(string path, Tally<T> tally, CancellationToken cancellation = default) =>
        await IsWide(path, cancellation)
            ? await Kept(path, tally, cancellation)
            : new(clock.Now(), [(path, await tally.Count(path, clock.Now()))]);

    /// <summary>
    /// A page of a list in tree order. The lines are read from their facts, but only in districts that were found to
    /// have some.
    /// </summary>
    public async Task<IReadOnlyList<TLine>> Page<T, TLine>(
        string path,
        Tally<T> tally,
        Func<T, bool> hasLines,
        ListMark after,
        Func<Stretch, Task<IReadOnlyList<TLine>>> read,
        int size = ListMark.PageSize,
        CancellationToken cancellation = default
    )
    {
        if (!await IsWide(path, cancellation))
        {
            return await read(path);
        }

        var lines = new List<TLine>();
        var parts = (await Kept(path, tally, cancellation)).Parts.Where(it =>
            hasLines(it.Count) && string.CompareOrdinal(it.Stretch.To, after.Path) > 0
        );
        foreach (var (stretch, _) in parts.TakeWhile(_ => lines.Count < size))
        {
            lines.AddRange(await read(stretch));
        }

        return [.. lines.Take(size)];
    }

    internal static Stretch StretchOf(string path, bool alone) => alone ? Stretch.Alone(path) : path;

    internal static Changes Store(Tally tally, IEnumerable<(string Path, string Body)> counts, DateTimeOffset at) =>
        new Changes().Insert(
            $"district_tally (name, path, body, at)",
            counts,
            it => $"{tally.Name}, {it.Path}, {it.Body}, {at}",
            $"on conflict (name, path) do update set body = excluded.body, at = excluded.at, due = 0"
        );

    private async Task<Tallied<T>> Kept<T>(string path, Tally<T> tally, CancellationToken cancellation)
    {
        var now = clock.Now();
        // A count that nothing has touched is as good as one made when the keeper last looked.
        var rows = await database.Query<(string Path, bool Alone, string? Body, long AsOf, bool Stale)>(
            $"""
            select d.path, d.alone, t.body, case when t.at <= d.touched_at or t.at > r.at then t.at else r.at end,
                case when t.due = 0 and t.at <= d.touched_at then 1 else 0 end
            from district d cross join district_run r left join district_tally t on t.name = {tally.Name}
                and t.path = d.path
            where d.path >= {path} and d.path < {Paths.End(path)} order by d.path
            """,
            cancellation
        );
        var first = new Dictionary<string, string>();
        foreach (var row in rows.Where(static it => it.Body is null))
        {
            first[row.Path] = await tally.Body(StretchOf(row.Path, row.Alone), now);
        }

        if (first.Count > 0)
        {
            await commands.Run(Store(tally, first.Select(static it => (it.Key, it.Value)), now));
        }

        if (tally.Settled && rows.Where(static it => it.Stale).Select(static it => it.Path).ToArray() is [_, ..] stale)
        {
            await database.Execute(
                $"update district_tally set due = 1 where name = {tally.Name} and path in {stale}",
                cancellation
            );
        }

        return new Tallied<T>(
            rows.Where(static it => it.Body is not null).Select(static it => it.AsOf.Moment()).Append(now).Min(),
            [
                .. rows.Select(it =>
                    (StretchOf(it.Path, it.Alone), JsonSerializer.Deserialize<T>(it.Body ?? first[it.Path])!)
                ),
            ]
        );
    }
}
