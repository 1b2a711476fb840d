using System.Diagnostics;
using System.Text.Json;
using Platform.Storage;

namespace Bench.Participation;

/// <summary>A branch that holds a flash gathering, and its members' phones. The first member is its secretary.</summary>
internal sealed class MeetingBranch(string node, string parent, string[] tokens) : IDisposable
{
    private readonly LeanClient?[] _phones = new LeanClient?[tokens.Length];
    private readonly List<long> _seatsAskedAt = [];

    public string Node => node;
    public string Parent => parent;
    public string Gathering { get; private set; } = "";
    public int Members => tokens.Length;

    /// <summary>Chooses so many branches from all over the tree, and signs their Party members in.</summary>
    public static async Task<MeetingBranch[]> SignInAsync(HubDatabase database, int count, string except)
    {
        var people = await database.Query<(string Branch, string Parent, string Member)>(
            $"""
            select b.id, b.parent, m.id
            from (select n.id, n.parent, o.member as secretary from node n join office o on o.node = n.id
                where n.kind = 'Branch' and n.dissolved_at is null and o.role = 'Secretary' and o.ended_at is null
                order by n.id limit {count}) b
            join node home on home.id = b.id or home.parent = b.id join member m on m.node = home.id
            where m.category in ('Full', 'Probationary', 'Disciplined') and m.id <> {except}
            order by b.id, case when m.id = b.secretary then 0 else 1 end, m.id
            """
        );
        var tokens = await Provision.SignInAsync(database, [.. people.Select(static it => it.Member)]);
        return
        [
            .. people
                .Zip(tokens)
                .GroupBy(static it => (it.First.Branch, it.First.Parent), static it => it.Second)
                .Select(static branch => new MeetingBranch(branch.Key.Branch, branch.Key.Parent, [.. branch])),
        ];
    }

    public async Task SummonAsync(string url, CancellationToken cancellation) =>
        Gathering = await Summons.OpenAsync(url, tokens[0], cancellation, node, subtree: true);

    /// <summary>The member opens the app and takes their seat. <paramref name="connected"/> is called in between.</summary>
    public async Task ArriveAsync(int member, string url, Action connected, CancellationToken cancellation)
    {
        var isFirstTime = _phones[member] is null;
        _phones[member]?.Dispose();
        var phone = _phones[member] = new LeanClient(new Tally());
        await phone.ConnectAsync(url, tokens[member], cancellation);
        connected();
        if (isFirstTime)
        {
            lock (_seatsAskedAt)
            {
                _seatsAskedAt.Add(Stopwatch.GetTimestamp());
            }
        }

        await phone.JoinAsync(Gathering);
    }

    /// <summary>How long ago each seat was asked for, from the one after <paramref name="before"/> up to <paramref name="present"/>.</summary>
    public double[] MillisecondsSince(int before, int present)
    {
        lock (_seatsAskedAt)
        {
            return
            [
                .. _seatsAskedAt
                    .Take(before..present)
                    .Select(static at => Stopwatch.GetElapsedTime(at).TotalMilliseconds),
            ];
        }
    }

    public async Task CloseAsync()
    {
        if (!(await _phones[0]!.CallAsync("Close", JsonSerializer.Serialize(Gathering))).Ok)
        {
            throw new InvalidOperationException("A secretary could not close her gathering.");
        }
    }

    public void Dispose() => Array.ForEach(_phones, static phone => phone?.Dispose());
}
