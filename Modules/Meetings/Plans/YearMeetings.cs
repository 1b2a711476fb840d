using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>One meeting of a year's plan, before it is stored.</summary>
public sealed record MeetingDraft(
    NodeRow Host,
    GatheringType Type,
    string Topic,
    DateTimeOffset OpensAt,
    int Minutes,
    string Place,
    AgendaItem[] Agenda,
    int? ForYear
);

/// <summary>Plans and cancels a year's meetings together. Those of one host and kind form a series.</summary>
public sealed class YearMeetings(HubDatabase database, Summoning summoning, PlanService plans, TimeProvider clock)
    : IFeature
{
    /// <summary>People may have made arrangements for a meeting this near, so its cancellation is always announced.</summary>
    internal static readonly TimeSpan Near = TimeSpan.FromDays(7);

    /// <summary>Read this before deciding what to plan. It fails the commit if somebody has planned meanwhile.</summary>
    public async Task<Changes> Guard(NodeRow branch)
    {
        Sql count =
            $"select count(*) from gathering where node_path >= {branch.Path} and node_path < {Paths.End(branch.Path)}";
        var known = await database.First<long>(count);
        return new Changes().Must($"update node set name = name where id = {branch.Id} and ({count}) = {known}");
    }

    /// <summary>Answers the id of each series, with spaces between.</summary>
    public async Task<Changes> Plan(Actor actor, IEnumerable<MeetingDraft> drafts, DateTimeOffset now)
    {
        var (changes, allSeries) = (new Changes(), new List<string>());
        foreach (var alike in drafts.OrderBy(static it => it.OpensAt).GroupBy(static it => (it.Host, it.Type)))
        {
            var (host, type) = alike.Key;
            var blank = (
                summoning.BuildInfo(actor, host, type) with
                {
                    Subtree = true,
                    SummonedAt = now,
                }
            ).WithOptionsOfKind();
            var (noChair, roles) = await summoning.ChooseChair(actor, blank, Proceedings.None);
            if ((await summoning.Validate(actor, host, type) ?? noChair) is { } refusal)
            {
                return refusal;
            }

            var series = RoomId.New(RoomKind.Meeting);
            allSeries.Add(series);
            foreach (var (nth, draft) in alike.Index())
            {
                var info = blank with
                {
                    Id = nth == 0 ? series : RoomId.New(RoomKind.Meeting),
                    Topic = draft.Topic,
                    Place = draft.Place,
                    OpensAt = draft.OpensAt,
                    ForYear = draft.ForYear,
                };
                var terms = new GatheringTerms(
                    GatheringState.Planned,
                    null,
                    draft.OpensAt.AddMinutes(draft.Minutes),
                    null,
                    0
                )
                {
                    Proceedings = roles with { Agenda = draft.Agenda },
                };
                changes
                    .Must(GatheringStore.Insert(info, terms, Guid.NewGuid().ToString("N")[..8]))
                    .Must($"update gathering set series = {series}, in_year_plan = 1 where id = {info.Id}");
            }
        }

        return changes.Answer(string.Join(' ', allSeries));
    }

    /// <summary>Each is its own commit, so asking again finishes the rest. Only the first and the near ones send a notice.</summary>
    public async Task<Refusal?> Cancel(Actor actor, IEnumerable<GatheringInfo> meetings, string reason)
    {
        foreach (var (nth, meeting) in meetings.OrderBy(static it => it.OpensAt).Index())
        {
            var isQuiet = nth > 0 && meeting.OpensAt > clock.Now() + Near;
            if (await plans.Submit(meeting.Id, new CancelMeeting(actor, reason, isQuiet)) is { } refusal)
            {
                return refusal;
            }
        }

        return null;
    }
}
