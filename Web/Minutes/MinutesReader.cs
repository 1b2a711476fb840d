using Grains.Corrections;
using Grains.Gatherings;
using Grains.Minutes;
using Grains.Plans;
using Grains.Rules;
using Grains.Votes;
using Web.Gatherings;
using Web.Members;

namespace Web.Minutes;

/// <summary>The minutes of a meeting for one reader. Both parts are empty for a member until they are signed.</summary>
/// <param name="Versions">The newest first.</param>
/// <param name="Corrected">For officers: attendance was corrected after the last signature.</param>
public sealed record MinutesListView(MinutesView[] Versions, MinutesContent? Content, bool CanSign, bool CanPublish, bool Corrected);

/// <summary>What all versions have in common.</summary>
/// <param name="EnteredLater">事后录入</param>
/// <param name="Published">Ids of the decisions and votes that are public.</param>
public sealed record MinutesContent(
    int Year, int Number, string Place, string[] Chairs, string? Recorder, bool EnteredLater, MinutesItem[] Items, PollView[] Polls, MeetingPaper[] Papers, string[] Published);

/// <summary>One version of the minutes; a draft while <paramref name="SignedBy"/> is absent.</summary>
/// <param name="People">The people who came. Only the officers' copy also has the excused and the absent.</param>
public sealed record MinutesView(
    int Version, DateTimeOffset At, Counts Counts, DateTimeOffset OpenedAt, DateTimeOffset ClosedAt, MinutesName[] People, MinutesQuote[] Quotes,
    string Remarks, string? SignedBy, DateTimeOffset? SignedAt, string? Reason);

/// <summary>The name is empty if its owner withholds it from this reader.</summary>
public sealed record MinutesName(string Name, Capacity Capacity, Presence Presence, bool Late, bool LeftEarly, bool? Disputed)
{
    /// <summary>还没加入: absent, and had never signed in when the meeting ended.</summary>
    public bool? NotJoined { get; init; }
}

/// <summary>Makes the members' and the officers' copy of the minutes.</summary>
public sealed class MinutesReader(
    MinutesService minutes, PublishedDecisions published, MeetingPapers papers, LogQueries log, VoteQueries votes,
    WithheldNames names, OpenDisputes disputes, NotJoinedQueries notJoined) : IFeature
{
    public static bool NamesAbsent(Entrance entrance) => RosterScope.AskRoster(entrance.Gathering.Charter, entrance.Actor) is null;

    public async Task<MinutesListView> Read(Entrance entrance)
    {
        var meeting = entrance.Gathering;
        var readsDraft = RosterScope.Records(meeting.Charter, meeting.Terms.Proceedings, entrance.Actor);
        var versions = Array.FindAll(await minutes.Versions(entrance.Id), version => readsDraft || version.SignedBy is not null);
        if (versions.Length == 0)
        {
            return new MinutesListView([], null, false, false, false);
        }

        var current = entrance.Officer || versions.Any(static it => it.Body.Record is null) ? await minutes.Current(meeting) : null;
        var corrected = entrance.Officer && versions[0].Body.Record is { } signed && !signed.People.SequenceEqual(current!.People);
        return new MinutesListView(
            await Task.WhenAll(versions.Select(version => View(entrance, version, version.Body.Record ?? current!))), await Content(meeting),
            PlanRules.MayArrange(meeting.Charter, entrance.Actor), entrance.Officer && PublishedDecisions.AppliesTo(meeting), corrected);
    }

    public async Task<MinutesView> View(Entrance entrance, MinutesVersion version, MinutesRecord record) => new(
        version.Version, version.At, record.Counts with { Eligible = version.Body.Counts.Eligible }, version.Body.OpenedAt, version.Body.ClosedAt,
        await People(entrance, record), await minutes.Quotes(entrance.Id, record), version.Body.Remarks, version.SignedByName, version.SignedAt, version.Reason);

    private async Task<MinutesName[]> People(Entrance entrance, MinutesRecord record)
    {
        var charter = entrance.Gathering.Charter;
        var people = NamesAbsent(entrance) ? record.People : Array.FindAll(record.People, static it => it.Presence == Presence.Present);
        // People in one meeting see each other as members of one branch do, wherever they are registered.
        var withheld = await names.AmongAsync(
            entrance.Actor with { Path = charter.NodePath },
            RosterScope.KeepsAttendance(charter, entrance.Actor) ? [] : Array.ConvertAll(people, it => new Subject(it.Member, charter.NodePath)), default);
        var disputed = await disputes.OfMeeting(charter.Id);
        string[] absent = [.. people.Where(static it => it.Presence == Presence.Absent).Select(static it => it.Member)];
        var outside = await notJoined.Among(entrance.Gathering, absent, default);
        return [.. people.Select(NameOf).OrderBy(static it => it.Name.Length == 0)];

        MinutesName NameOf(MinutesPerson it) => new(
            withheld.Contains(it.Member) ? "" : it.Name, it.Capacity, it.Presence, it.Late, it.LeftEarly,
            disputed.Contains(it.Member) ? true : null)
        {
            NotJoined = outside.Contains(it.Member) ? true : null,
        };
    }

    private async Task<MinutesContent> Content(GatheringSummary meeting)
    {
        var (charter, proceedings) = (meeting.Charter, meeting.Terms.Proceedings);
        var (year, number) = await minutes.Number(meeting);
        string[] chairs = [.. proceedings.FormerChairs.Select(static it => it.Name).Union([proceedings.Chair?.Name ?? charter.SummonerName])];
        return new MinutesContent(
            year, number, charter.Place, chairs, proceedings.Recorder?.Name, await votes.IsLate(charter.Id), await minutes.Items(meeting),
            [.. (await log.Polls(charter.Id)).Select(PollView.Of)], await papers.Latest(charter.Id), [.. (await published.Of(charter.Id)).Select(static it => it.Decision)]);
    }
}
