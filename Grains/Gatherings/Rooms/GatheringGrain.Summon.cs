namespace Grains.Gatherings;

/// <summary>The beginning and the end: the summons that founds a gathering, the signature that seals it.</summary>
internal sealed partial class GatheringGrain
{
    private static readonly TimeSpan ShortestLength = TimeSpan.FromMinutes(5);

    // A device's clock may be behind while its owner means "now".
    private static readonly TimeSpan OpensAtSlack = TimeSpan.FromMinutes(5);

    public async Task<SummonAnswer> Summon(
        Actor by,
        GatheringCharter charter,
        TimeSpan length,
        Proceedings? plan = null
    )
    {
        if (_dropped)
        {
            return new SummonAnswer(Rulebook.Overtaken, null);
        }

        var asked = charter.ByKind() with
        {
            Topic = PlainText.Clean(charter.Topic),
            OpensAt = charter.OpensAt.WholeMilliseconds(),
            SummonedAt = clock.Now(),
        };
        var refusal = AskSummon(by, asked, length);
        if (refusal is not null)
        {
            return new SummonAnswer(refusal, null);
        }

        if (_room is null)
        {
            var terms = new GatheringTerms(GatheringState.Planned, null, asked.OpensAt + length, null, 0)
            {
                Proceedings = plan ?? Proceedings.None,
            };
            await store.Create(asked, terms, Guid.NewGuid().ToString("N")[..8], CancellationToken.None);
            await Load((await store.Take(Id, CancellationToken.None))!, CancellationToken.None);
        }

        var room = _room!;
        if (
            room.Charter.Summoner != by.Member
            || room.Charter.Node != asked.Node
            || room.Charter.Topic != asked.Topic
            || room.Charter.Trial != asked.Trial
        )
        {
            return new SummonAnswer(Rulebook.Conflict, null);
        }

        if (room.Terms.State == GatheringState.Planned)
        {
            if (room.Charter.OpensAt <= clock.Now())
            {
                refusal = await Open(room);
            }
            else
            {
                Announce("planned", room);
            }
        }

        return new SummonAnswer(refusal, refusal is null ? room.ToBrief() : null);
    }

    public async Task<SignAnswer> Sign(
        Actor by,
        int version,
        string remarks,
        string? reason,
        MinutesRecord? record = null
    )
    {
        if (_room is not { } room || _dropped || !room.IsOfficer(by))
        {
            return new SignAnswer(_dropped ? Rulebook.Overtaken : Rulebook.NotFound, null);
        }

        if (room.Minutes is not { } latest)
        {
            return new SignAnswer(MinutesRefusals.NotClosed, null);
        }

        var (note, why) = (PlainText.Clean(remarks, lines: true), PlainText.Clean(reason));
        if (IsRepeat(latest, by, version, note, why))
        {
            return new SignAnswer(null, latest);
        }

        if ((room.Votes.Open is null ? AskSign(latest, version, note, why) : VoteRefusals.Running) is { } refusal)
        {
            return new SignAnswer(refusal, null);
        }

        var now = clock.Now();
        var signed = latest.SignedAs(by, now, note, why.Length > 0 ? why : null, record);
        var draft = room.Begin(now);
        room.Sign(draft, signed);
        return await Commit(draft) is { } failed ? new SignAnswer(failed, null) : new SignAnswer(null, signed);
    }

    private Refusal? AskSummon(Actor by, GatheringCharter asked, TimeSpan length)
    {
        var now = clock.Now();
        return RosterScope.AskCall(asked, by)
            ?? Trials.Ask(asked)
            ?? (
                asked.Id != Id || !IsGatheringId(Id) ? GatheringRefusals.Id
                : PlainText.CodePoints(asked.Topic) is 0 or > RoomLimits.TopicCodePoints
                    ? GatheringRefusals.TopicMissing
                : length < ShortestLength || length > asked.Type.LongestLength() ? GatheringRefusals.LengthOutOfRange
                : asked.OpensAt < now - OpensAtSlack && _room is null || asked.OpensAt > now + RoomLimits.PlanAhead
                    ? GatheringRefusals.OpensAtPast
                : null
            );
    }

    private static Refusal? AskSign(MinutesVersion latest, int version, string note, string why) =>
        version != latest.Version ? MinutesRefusals.Version
        : PlainText.CodePoints(note) > MinutesDraft.RemarksCodePoints ? MinutesRefusals.Remarks
        : latest.SignedBy is not null && why.Length == 0 || PlainText.CodePoints(why) > RoomLimits.ReasonCodePoints
            ? MinutesRefusals.Reason
        : null;

    // The answer to a signature was lost and the officer's device asks again.
    private static bool IsRepeat(MinutesVersion latest, Actor by, int version, string note, string why) =>
        latest.SignedBy == by.Member
        && latest.Version == version + 1
        && latest.Body.Remarks == note
        && (latest.Reason ?? "") == why;

    private static bool IsGatheringId(string id) =>
        id.Length == 24 && id.StartsWith("g-", StringComparison.Ordinal) && RequestId.IsValid(id);

    private void Announce(string kind, Room room) =>
        GrainFactory
            .GetGrain<IGatewayDirectoryGrain>(IGatewayDirectoryGrain.Key)
            .Announce(new GatheringNews(kind, room.ToBrief(), null))
            .Ignore();
}
