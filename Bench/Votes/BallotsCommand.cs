using System.CommandLine;
using System.Diagnostics;
using System.Net.Http.Json;
using System.Net.WebSockets;
using Grains.Gatherings;
using Storage;

namespace Bench.Votes;

/// <summary>One secret vote. <paramref name="Ayes"/> and <paramref name="Noes"/> are from the stored result.</summary>
/// <param name="Resent">Ballots that were sent again after the kill.</param>
internal sealed record BallotFigures(
    int Voters,
    int Acknowledged,
    int P50Ms,
    int P95Ms,
    int Resent,
    int Ayes,
    int Noes,
    bool Exact
);

/// <summary>
/// <c>ballots</c>: a full meeting votes in secret on phones, once undisturbed and once while the hub is killed.
/// </summary>
internal sealed class BallotsCommand(BenchHub hub, TimeSpan length, CancellationToken cancellation)
{
    private const int SlowestP95Ms = 500;
    private const string Meeting = "g-BenchSecretBallots0001";
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);
    private readonly LeanClient[] _phones = new LeanClient[hub.Tokens.Length];

    private IEnumerable<int> Voters => Enumerable.Range(0, _phones.Length);

    public static Command Create()
    {
        var members = Shared.Number("--members", 2_000, "voters in the room");
        var seconds = Shared.Number("--seconds", 10, "within which they all vote");
        var (json, dll) = (Shared.Json(), Shared.Hub());
        var command = new Command("ballots", "measure a secret vote, and kill the hub during a second one")
        {
            members,
            seconds,
            json,
            dll,
        };
        command.SetAction(
            (parsed, cancellation) =>
                Pinning.RunAsync(
                    async stop =>
                    {
                        await using var hub = await BenchHub.StartAsync(parsed.GetValue(members), parsed.GetValue(dll));
                        return await new BallotsCommand(
                            hub,
                            TimeSpan.FromSeconds(parsed.GetValue(seconds)),
                            stop
                        ).RunAsync(parsed.GetValue(json));
                    },
                    cancellation
                )
        );
        return command;
    }

    private async Task<int> RunAsync(string? json)
    {
        await PostAsync(
            $"nodes/{Provision.Node}/phone-votes",
            new AllowPhones("bench", "压测", DateOnly.FromDateTime(TestDate.Now.UtcDateTime.AddDays(2)))
        );
        await PostAsync(
            "gatherings",
            new
            {
                id = Meeting,
                node = Provision.Node,
                type = "branchMeeting",
                topic = "压测",
                minutes = 240,
            }
        );
        await EnterAsync();
        var (calm, killed) = (await VoteAsync("calm", kill: false), await VoteAsync("killed", kill: true));
        Array.ForEach(_phones, static phone => phone.Dispose());
        Report.Show(
            $"{_phones.Length} secret ballots in {length.TotalSeconds} s; lifted: {BenchHub.Lifted}",
            [("undisturbed", calm), ("killed halfway", killed)]
        );
        await Report.WriteAsync(
            new
            {
                lifted = BenchHub.Lifted,
                calm,
                killed,
            },
            json,
            cancellation
        );
        return calm is { Exact: true, P95Ms: <= SlowestP95Ms } && killed.Exact ? 0 : 1;
    }

    private async Task<BallotFigures> VoteAsync(string vote, bool kill)
    {
        await PostAsync(
            $"gatherings/{Meeting}/votes",
            new
            {
                id = vote,
                topic = Motions.Resolution,
                method = "phone",
                title = vote,
            }
        );
        var latency = new Latency();
        var casting = Task.WhenAll(
            Voters.Select(voter => CastAsync(vote, voter, length * voter / _phones.Length, latency))
        );
        var resent = kill ? await KillAsync(vote, casting) : 0;
        var acknowledged = (await casting).Count(static ok => ok);
        await PostAsync($"gatherings/{Meeting}/votes/{vote}/close", new { });

        await using var database = await HubDatabase.OpenAsync(new StorageOptions { Data = hub.Folder }, cancellation);
        var result = (await new VoteQueries(database).Of(Meeting, cancellation))[^1].Result!;
        var ayes = Voters.Count(static voter => ChoiceOf(voter) == Choice.Aye);
        var exact = (result.Ballots, result.Ayes, result.Noes) == (_phones.Length, ayes, _phones.Length - ayes);
        return new BallotFigures(
            _phones.Length,
            acknowledged,
            latency.Percentile(0.5),
            latency.Percentile(0.95),
            resent,
            result.Ayes,
            result.Noes,
            exact
        );
    }

    private async Task<int> KillAsync(string vote, Task<bool[]> casting)
    {
        await Task.Delay(length / 2, cancellation);
        await hub.CrashAsync();
        var acknowledged = await casting;
        await EnterAsync();
        // Half of the acknowledged ballots are sent again, to find doubles. The other half is not, to find losses.
        var again = Voters.Where(voter => !acknowledged[voter] || voter % 2 == 0);
        return (await Task.WhenAll(again.Select(voter => CastAsync(vote, voter, TimeSpan.Zero, latency: null)))).Length;
    }

    private async Task<bool> CastAsync(string vote, int voter, TimeSpan after, Latency? latency)
    {
        await Task.Delay(after, cancellation);
        var sent = Stopwatch.GetTimestamp();
        try
        {
            var arguments = $"\"{Meeting}\",\"{vote}\",\"b-{voter}\",[{(int)ChoiceOf(voter)}],[]";
            var (ok, _) = await _phones[voter].CallAsync("Cast", arguments).WaitAsync(Patience, cancellation);
            latency?.Add(Stopwatch.GetElapsedTime(sent));
            return ok;
        }
        catch (Exception error)
            when (error
                    is WebSocketException
                        or IOException
                        or TimeoutException
                        or ObjectDisposedException
                        or OperationCanceledException
            )
        {
            return false;
        }
    }

    private static Choice ChoiceOf(int voter) => voter % 3 == 0 ? Choice.No : Choice.Aye;

    private Task EnterAsync() =>
        Parallel.ForEachAsync(
            Voters,
            new ParallelOptions { MaxDegreeOfParallelism = 32, CancellationToken = cancellation },
            async (voter, stop) =>
            {
                _phones[voter]?.Dispose();
                _phones[voter] = new LeanClient(new Tally());
                await _phones[voter].ConnectAsync(hub.Url, hub.Tokens[voter], stop);
                await _phones[voter].JoinAsync(Meeting);
            }
        );

    private async Task PostAsync(string path, object body)
    {
        using var http = new HttpClient
        {
            DefaultRequestHeaders =
            {
                { "Cookie", $"hub-session={hub.Tokens[0]}" },
                { "X-Hub-Client", "1" },
                { "Origin", hub.Url },
            },
        };
        using var answer = await http.PostAsJsonAsync($"{hub.Url}/api/{path}", body, cancellation);
        answer.EnsureSuccessStatusCode();
    }
}
