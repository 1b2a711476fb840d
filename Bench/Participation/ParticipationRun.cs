using System.Collections.Concurrent;
using System.Diagnostics;
using Bench.Faults.Cluster;
using Bench.Noon;
using Bench.Past;
using Bench.Width;
using Modules.Meetings;
using Platform.Core;
using Platform.Storage;
using Spectre.Console;

namespace Bench.Participation;

/// <summary>Times the page, lets the branches meet under the top secretary's eyes, kills a process, and counts again.</summary>
/// <param name="nodes">The hub's processes. The page is on the first, and the last is killed.</param>
internal sealed class ParticipationRun(
    ParticipationPlan plan,
    HubDatabase database,
    DatabaseCosts? postgres,
    ClusterNode[] nodes,
    CancellationToken cancellation
)
{
    private const int WarmUps = 40;
    private const int Repeats = 40;
    private const int Sessions = 50;

    /// <summary>She unfolds this many rows, which is all of them in the enterprise.</summary>
    private const int Unfolded = 30;
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    /// <summary>A number on the page is right if it was true this long ago or since.</summary>
    private static readonly TimeSpan AllowedLag = TimeSpan.FromSeconds(2);

    private readonly ConcurrentQueue<long> _connectedAt = new();
    private MeetingBranch[] _branches = [];
    private string[] _tokens = [];
    private string _root = "";

    private static int ThisYear => HubCalendar.Usual.DateOf(TestDate.Now).Year;

    private IEnumerable<(MeetingBranch Branch, int Member)> Everybody =>
        _branches.SelectMany(static branch => Enumerable.Range(0, branch.Members).Select(member => (branch, member)));

    public async Task<ParticipationFigures> RunAsync()
    {
        await database.Execute($"update credential set must_change = 0", cancellation);
        // The hub then ends the demo's own running meetings as it starts.
        await database.Execute(
            $"update gathering set closes_at = opened_at + 60000 where state = 'Open'",
            cancellation
        );
        (var secretary, _root) = await OpenPage.FindTopSecretaryAsync(database);
        _tokens = await Provision.SignInAsync(database, [.. Enumerable.Repeat(secretary, Sessions)]);
        _branches = await MeetingBranch.SignInAsync(database, plan.Meetings, except: secretary);
        await Task.WhenAll(nodes.Select(static node => node.StartAsync()));
        await PastHub.SettleAsync(nodes[0].Process, () => postgres?.Cpu() ?? 0, cancellation);
        try
        {
            var (pageCpuMs, pageKb) = await TimePageAsync(unfoldsAll: false);
            var (unfoldedCpuMs, unfoldedKb) = await TimePageAsync(unfoldsAll: true);
            var (rowLag, topLag, failed) = plan.Meetings == 0 ? default : await MeetAsync();
            var recovery = plan.Meetings == 0 ? 0 : await RecoverAsync();
            var (cells, wrong, countedS) = await CloseAndRecountAsync();
            return new ParticipationFigures(
                await database.First<int>($"select count(*) from node where kind = 'Branch' and dissolved_at is null"),
                _branches.Length,
                Everybody.Count(),
                failed,
                Math.Max(rowLag, topLag),
                rowLag,
                topLag,
                pageCpuMs,
                pageKb,
                unfoldedCpuMs,
                unfoldedKb,
                recovery,
                countedS,
                cells,
                wrong
            );
        }
        finally
        {
            Array.ForEach(_branches, static branch => branch.Dispose());
        }
    }

    private OpenPage NewPage() => new(nodes[0].Url, _tokens, _root);

    /// <summary>Returns the higher figures of this year and the last.</summary>
    private async Task<(double CpuMs, double Kb)> TimePageAsync(bool unfoldsAll)
    {
        await using var page = NewPage();
        var clocks = nodes
            .Select((node, nth) => new ProcessorClock(node.Process.Id, nth == 0 ? postgres?.Process : null))
            .ToArray();
        var years = new List<(double CpuMs, double Kb)>();
        foreach (var year in (int[])[ThisYear - 1, ThisYear])
        {
            await ReadAsync(year, WarmUps);
            var (cpu, bytes) = (clocks.Sum(static it => it.Milliseconds()), page.Received);
            await ReadAsync(year, Repeats);
            years.Add(
                (
                    (clocks.Sum(static it => it.Milliseconds()) - cpu) / Repeats,
                    (page.Received - bytes) / 1_000.0 / Repeats
                )
            );
        }

        return (Math.Round(years.Max(static it => it.CpuMs), 1), Math.Round(years.Max(static it => it.Kb), 1));

        async Task ReadAsync(int year, int times)
        {
            for (var nth = 0; nth < times; nth++)
            {
                var folded = OpenPage.Flatten((await page.ReadAsync(year)).Top).Where(IsFoldedLevel);
                foreach (var row in folded.Take(unfoldsAll ? Unfolded : 0))
                {
                    await page.ReadTableAsync(row.Id, year);
                }
            }
        }

        static bool IsFoldedLevel(ParticipationRow row) => row is { Below: null, More: > 0, Kind: not NodeKind.Branch };
    }

    /// <summary>
    /// A seat shows in its branch's row, which the level above the branch pushes. For the meetings that the top level
    /// lists, it also shows there, after it has climbed the whole tree.
    /// </summary>
    private async Task<(int RowP95Ms, int TopP95Ms, int Failed)> MeetAsync()
    {
        await using var page = NewPage();
        var (byNode, rows, top) = (_branches.ToDictionary(static it => it.Node), new Lags(), new Lags());
        page.Pushed += live =>
        {
            foreach (var row in live.Children.Where(it => it.Seats is not null && byNode.ContainsKey(it.Node)))
            {
                rows.Note(byNode[row.Node], row.Seats!.Present);
            }

            foreach (var meeting in live.Meetings.Where(it => live.Own.Node == _root && byNode.ContainsKey(it.Host)))
            {
                top.Note(byNode[meeting.Host], meeting.Seats.Present);
            }
        };
        await page.WatchAsync(WatchedParents);
        AnsiConsole.WriteLine($"{_branches.Length} branches are summoned");
        await Parallel.ForEachAsync(_branches, cancellation, async (branch, stop) =>
            await branch.SummonAsync(nodes[0].Url, stop)
        );
        var failed = await ArriveAsync(Everybody, plan.Arriving, nth => nodes[nth % nodes.Length].Url);
        await WaitUntilRightAsync(page, stayed: 0);
        return (rows.P95, top.P95, failed);
    }

    /// <summary>
    /// Returns the seconds until the page is right again: from when a single process serves again, or in a cluster from
    /// the death of the node. The phones that lost their connection come back within ten seconds, but for one in ten.
    /// </summary>
    private async Task<double> RecoverAsync()
    {
        AnsiConsole.WriteLine("kill -9");
        var cutOff = Everybody.Where((_, nth) => nth % nodes.Length == nodes.Length - 1).ToList();
        await nodes[^1].KillAsync();
        await (nodes.Length == 1 ? nodes[0].StartAsync() : Task.CompletedTask);
        var clock = Stopwatch.StartNew();
        _connectedAt.Clear();
        var returning = ArriveAsync(cutOff.Where(static it => it.Member % 10 != 9), TimeSpan.FromSeconds(10), _ =>
            nodes[0].Url
        );
        await using var page = await RetryAsync(async () =>
        {
            var opened = NewPage();
            await opened.WatchAsync(WatchedParents);
            return opened;
        });
        await WaitUntilRightAsync(page, stayed: Everybody.Count() - cutOff.Count);
        var seconds = Math.Round(clock.Elapsed.TotalSeconds, 1);
        await returning;
        return seconds;
    }

    private IEnumerable<string> WatchedParents => _branches.Select(static it => it.Parent).Distinct().Take(Unfolded);

    /// <param name="stayed">How many are connected beside those in <see cref="_connectedAt"/> and the top secretary.</param>
    private bool IsRight(OpenPage page, int stayed)
    {
        var present = page
            .Rows.DistinctBy(static row => row.Node)
            .ToDictionary(static row => row.Node, static row => row.Seats?.Present);
        var (earlier, now) = (_connectedAt.Count(at => Stopwatch.GetElapsedTime(at) > AllowedLag), _connectedAt.Count);
        var watched = WatchedParents.ToHashSet();
        return page.Top?.Own is { } top
            && (top.Running, top.MeetingBranches) == (_branches.Length, _branches.Length)
            && top.Online >= stayed + earlier
            && top.Online <= stayed + now + 1
            && _branches
                .Where(it => watched.Contains(it.Parent))
                .All(it => present.GetValueOrDefault(it.Node) == it.Members);
    }

    /// <summary>Each comes at a moment of their own within the time. Returns how many never got their seat.</summary>
    private async Task<int> ArriveAsync(
        IEnumerable<(MeetingBranch Branch, int Member)> people,
        TimeSpan within,
        Func<int, string> urlOf
    )
    {
        var random = new Random(1);
        var arrivals = people
            .Select((it, nth) => ArriveLateAsync(it.Branch, it.Member, urlOf(nth), within * random.NextDouble()))
            .ToList();
        await ((Task)Task.WhenAll(arrivals)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return arrivals.Count(static it => !it.IsCompletedSuccessfully);

        async Task ArriveLateAsync(MeetingBranch branch, int member, string url, TimeSpan delay)
        {
            await Task.Delay(delay, cancellation);
            var isCounted = false;
            await RetryAsync(async () =>
            {
                await branch.ArriveAsync(member, url, NoteConnected, cancellation);
                return true;
            });

            void NoteConnected()
            {
                if (!isCounted)
                {
                    isCounted = true;
                    _connectedAt.Enqueue(Stopwatch.GetTimestamp());
                }
            }
        }
    }

    /// <summary>Compares every cell of this year and the last that either side has, and each level's top line.</summary>
    private async Task<(int Cells, int Wrong, double CountedS)> CloseAndRecountAsync()
    {
        await using var page = NewPage();
        await Task.WhenAll(_branches.Select(static branch => branch.CloseAsync()));
        var clock = Stopwatch.StartNew();
        while ((await page.ReadTableAsync(_root, ThisYear)).Uncounted > 0)
        {
            await Task.Delay(500, cancellation);
        }

        var countedS = Math.Round(clock.Elapsed.TotalSeconds, 1);
        AnsiConsole.WriteLine("counting again from the records");
        var since = Period.Parse($"{ThisYear - 1}")!.Value.Begins(HubCalendar.Usual);
        var recount = await TurnoutRecount.CountAsync(database, since);
        var (shown, wrong) = (new HashSet<(string, string)>(), 0);
        foreach (var year in (int[])[ThisYear - 1, ThisYear])
        {
            await CompareAsync((await page.ReadTableAsync(_root, year)).Top, year);
        }

        return (shown.Count, wrong + recount.Keys.Count(key => !shown.Contains(key)), countedS);

        async Task CompareAsync(ParticipationRow row, int year)
        {
            foreach (var (index, meetings) in (row.Meetings ?? []).Index().Where(static it => it.Item > 0))
            {
                var month = $"{year}-{index + 1:D2}";
                var cell = recount.GetValueOrDefault((row.Id, month)) ?? new RecountedCell();
                var line = await page.ReadSummaryAsync(row.Id, month);
                shown.Add((row.Id, month));
                var isRight =
                    (meetings, At(row.FromAbove), At(row.Unsigned), At(row.Expected), At(row.Present))
                        == (cell.Meetings.Count, cell.FromAbove.Count, cell.Unsigned.Count, cell.Expected, cell.Present)
                    && (line.PeopleExpected, line.PeoplePresent)
                        == (cell.PeopleExpected.Count, cell.PeoplePresent.Count);
                wrong += isRight ? 0 : 1;

                int At(int[]? numbers) => numbers?[index] ?? 0;
            }

            var isFolded = row is { Below: null, More: > 0, Meetings: not null };
            foreach (var below in (isFolded ? (await page.ReadTableAsync(row.Id, year)).Top : row).Below ?? [])
            {
                await CompareAsync(below, year);
            }
        }
    }

    private async Task WaitUntilRightAsync(OpenPage page, int stayed)
    {
        for (var clock = Stopwatch.StartNew(); !IsRight(page, stayed); await Task.Delay(100, cancellation))
        {
            if (clock.Elapsed > Patience)
            {
                throw new TimeoutException(
                    $"The page shows {page.Top?.Own} for {_branches.Length} meetings and {stayed + _connectedAt.Count} people."
                );
            }
        }
    }

    /// <summary>Tries again after a second, as the app does when the hub is busy or a node has died.</summary>
    private async Task<T> RetryAsync<T>(Func<Task<T>> attempt)
    {
        for (var clock = Stopwatch.StartNew(); ; await Task.Delay(1_000, cancellation))
        {
            try
            {
                return await attempt();
            }
            catch (Exception) when (clock.Elapsed < Patience) { }
        }
    }

    /// <summary>The time from asking for a seat until one place on the page includes it.</summary>
    private sealed class Lags
    {
        private readonly Dictionary<string, int> _shown = [];
        private readonly List<double> _milliseconds = [];

        public int P95 => (int)_milliseconds.Order().ElementAtOrDefault(_milliseconds.Count * 95 / 100);

        public void Note(MeetingBranch branch, int present)
        {
            var before = _shown.GetValueOrDefault(branch.Node);
            if (present > before)
            {
                _milliseconds.AddRange(branch.MillisecondsSince(before, present));
                _shown[branch.Node] = present;
            }
        }
    }
}
