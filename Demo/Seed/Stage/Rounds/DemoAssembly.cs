using Grains.Gatherings;
using Platform.Core;
using Platform.Storage;
using static Demo.Seed.DemoMeetings;

namespace Demo.Seed;

/// <summary>
/// The flash gathering of the whole headquarters, which a visitor chairs. Once the visitor is in it, about 2,000 people take
/// their seats and talk, and a first round opens. The rest is the visitor's.
/// </summary>
/// <param name="host">The headquarters' secretary.</param>
/// <param name="busy">Officers whose branches stay at the demo's other meetings.</param>
/// <param name="newcomers">The members who can sign in.</param>
internal sealed class DemoAssembly(
    IServiceProvider services,
    DemoSeats seats,
    string host,
    Actor[] busy,
    IReadOnlyList<string> newcomers
)
{
    public const string Topic = "大家的事，大家来说";
    private const int SeatsOfStep = 200;
    private const int StepOfRound = 4;
    private const int RoundMinutes = 1;

    /// <summary>Mixes the branches, and in the same way after a restart.</summary>
    private const int Seed = 2_000;

    private readonly HubDatabase _database = services.GetRequiredService<HubDatabase>();
    private readonly DemoCrowd _crowd = new(services, newcomers, seats);

    /// <summary>The id of the one that was called last, also before the hub started.</summary>
    public Task<string?> LatestAsync() =>
        _database.First<string>(
            $"select id from gathering where topic = {Topic} and summoner = {host} order by opens_at desc limit 1"
        );

    /// <summary>Answers its id; null if a visitor has ended the host's post.</summary>
    public async Task<string?> CallAsync(Actor actor) =>
        await _database.First<string>(
            $"select node from office where member = {host} and role = {Role.Secretary} and ended_at is null"
        )
            is { } committee
            ? await DemoSummons.CallAsync(
                services,
                actor,
                GatheringType.Flash,
                Topic,
                RoomLimits.DefaultLength,
                Proceedings.None,
                guests: [],
                committee
            )
            : null;

    /// <summary>Ends with the gathering.</summary>
    public async Task RunAsync(string id, CancellationToken stopping)
    {
        while (await _crowd.LookAsync(id, stopping) is not null)
        {
            if ((await seats.TakenAsync(newcomers)).Any(it => it.Gathering == id))
            {
                var people = await ComersAsync(id, stopping);
                await Task.WhenAll(ArriveAndTalkAsync(id, people, stopping), _crowd.FollowAsync(id, people, stopping));
                return;
            }
        }
    }

    private async Task<Actor[]> ComersAsync(string id, CancellationToken stopping)
    {
        var called = await _database.Query<string>($"select member from roster_line where gathering = {id}", stopping);
        var people = (await seats.ActorsAsync(called.Except(newcomers)))
            .Where(who => !busy.Any(officer => who.Path.StartsWith(officer.Path, StringComparison.Ordinal)))
            .OrderBy(static who => who.Member, StringComparer.Ordinal)
            .ToArray();
        new Random(Seed).Shuffle(people);
        return people;
    }

    private async Task ArriveAndTalkAsync(string id, Actor[] people, CancellationToken stopping)
    {
        var hall = services.GetRequiredService<IGrainFactory>().GetGrain<IGatheringGrain>(id);
        var chatter = new DemoChatter(hall);
        var waves = new Queue<Actor[]>(people.Chunk(SeatsOfStep));
        var seated = new List<Actor>();
        for (var step = 1; people.Length > 0 && !chatter.IsOver; step++)
        {
            if (waves.TryDequeue(out var wave))
            {
                await seats.MoveAsync(id, wave);
                seated.AddRange(wave);
            }

            await chatter.StepAsync(seated);
            if (await _crowd.LookAsync(id, stopping) is not { } proceedings)
            {
                return;
            }

            if (step == StepOfRound && proceedings.Round is null && await seats.ActorsAsync([host]) is [var chair])
            {
                await hall.Submit(Device, [new OpenRound(chair, "first-round", DemoOpinions.Question, RoundMinutes)]);
            }
        }
    }
}
