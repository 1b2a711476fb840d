using Grains.Gatherings;
using Modules.Meetings;
using Platform.Storage;

namespace Bench.Faults.Proxied;

/// <summary>A secret vote of the whole crowd, whose ballots are cast before a fault, during it and after it.</summary>
internal sealed class SecretVote(ProxiedStage stage, Crowd crowd, string id)
{
    /// <summary>So much of the time in which people vote lies before the fault.</summary>
    public static readonly TimeSpan Lead = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Length = TimeSpan.FromSeconds(10);

    private Task _casting = Task.CompletedTask;
    private int _retapped;

    /// <summary>Ballots that the page gave up on, so that their voter had to tap again.</summary>
    public int Retapped => _retapped;

    public async Task OpenAsync(CancellationToken cancellation)
    {
        await stage.PostAsync(
            $"gatherings/{stage.Gathering}/votes",
            new
            {
                id,
                topic = Motions.Resolution,
                method = "phone",
                title = id,
            }
        );
        _casting = Task.WhenAll(crowd.Members.Select((member, nth) => CastAsync(member, nth, cancellation)));
    }

    /// <summary>Whether the stored result has each ballot once.</summary>
    public async Task<bool> CloseAsync(CancellationToken cancellation)
    {
        await _casting;
        await using var database = await HubDatabase.OpenAsync(stage.Storage, cancellation);
        var votes = new VoteQueries(database);
        if ((await votes.GetAll(stage.Gathering, cancellation))[^1].State == VoteState.Open)
        {
            await stage.PostAsync($"gatherings/{stage.Gathering}/votes/{id}/close", new { });
        }

        var voters = crowd.Members.Length;
        var ayes = Enumerable.Range(0, voters).Count(static nth => ChoiceOf(nth) == Choice.Aye);
        return (await votes.GetAll(stage.Gathering, cancellation))[^1].Result is { } result
            && (result.Ballots, result.Ayes, result.Noes) == (voters, ayes, voters - ayes);
    }

    private static Choice ChoiceOf(int voter) => voter % 3 == 0 ? Choice.No : Choice.Aye;

    private async Task CastAsync(Survivor member, int nth, CancellationToken cancellation)
    {
        await Task.Delay(Length * nth / crowd.Members.Length, cancellation);
        int[] choices = [(int)ChoiceOf(nth)];
        for (var attempt = 0; ; attempt++)
        {
            var rule = await member.TryAsync(
                "Cast",
                stage.Gathering,
                id,
                $"b-{id}-{nth}",
                choices,
                Array.Empty<string>()
            );
            if (!Survivor.Passes(rule))
            {
                return;
            }

            var pauses = PageHabits.BallotPausesSeconds;
            Interlocked.Add(ref _retapped, attempt == pauses.Length ? 1 : 0);
            await Task.Delay(TimeSpan.FromSeconds(pauses[attempt % pauses.Length]), cancellation);
        }
    }
}
