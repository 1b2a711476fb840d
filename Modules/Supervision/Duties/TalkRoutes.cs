using System.Text.Json.Serialization;

namespace Modules.Supervision;

/// <summary>A year's 谈心谈话, and their notes.</summary>
[Tags("Duties")]
[PartOf(OptionalPart.Records)]
[OpenToUnconfirmed]
internal sealed class TalkRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/nodes/{id}/talks", Read)
            .Shows(Shown.YearEnd | Shown.TalkNote, DutyActions.Look, DutyIds.Talks)
            .GuardsPrivateTexts();
        api.MapLazyPost(
                "/me/talks/{id}/note",
                async (string id, CorrectTalkNote request, Acting acting, TalkNotes notes) =>
                    Answers.Done(await notes.Correct(acting, id, request))
            )
            .Shows(Shown.TalkNote)
            .AlwaysOn();
    }

    private static async Task<Answer<TalkSheet>> Read([AsParameters] YearCall on, TalkSheetReader reader, int? year) =>
        await on.Door.OpenOnRecordAsync(on.Id, on.By, default) is { Node.EndedAt: not null } ended
            ? await reader.Read(ended.Actor, ended.Node, year)
            : await on.Read(node => reader.Read(on.By, node, year));
}

/// <summary>Puts the talks page together for one reader.</summary>
internal sealed class TalkSheetReader(
    YearTalks talks,
    TalkNotes notes,
    NameRule names,
    HubCalendar calendar,
    TimeProvider clock
) : IWebFeature
{
    public async Task<Answer<TalkSheet>> Read(Actor actor, NodeRow branch, int? year)
    {
        var today = calendar.DateOf(clock.Now());
        if (Period.Parse($"{year ?? today.Year}") is not { } period || period.First > today)
        {
            return CommonRefusals.Invalid;
        }

        if (Rights.AuthorizePersonnel(actor, branch.Path) is { } refusal)
        {
            return refusal;
        }

        var found = await talks.Get(branch, period.First.Year);
        var people = found
            .People.Union(await talks.MembersDuring(branch, period))
            .Union(found.Talks.Select(static it => new TalkPerson(it.Member, it.MemberName)))
            .ToList();
        var withheld = await names.Withheld(
            new NodeOnRecord(branch, actor).AsReader(),
            people.Select(static it => it.Member)
        );
        var ownNotes = await notes.Get(actor, [.. found.Talks.Select(static it => it.Id)]);
        var lines = found.Talks.ToLookup(
            static it => it.Member,
            it => new TalkSheetLine(
                it.Id,
                it.Day,
                new TalkPerson(it.Officer, it.OfficerName),
                ownNotes.GetValueOrDefault(it.Id).Note,
                ownNotes.GetValueOrDefault(it.Id).At
            )
        );
        return new TalkSheet(
            branch.Name,
            period.First.Year,
            found.People.Length - found.Lacking.Length,
            found.People.Length,
            withheld.Count,
            [
                .. people.Select(it => new TalkSheetPerson(
                    it.Member,
                    it.Name,
                    Namesake: null,
                    found.People.Contains(it),
                    found.Lacking.Contains(it),
                    [.. lines[it.Member]]
                )),
            ]
        );
    }
}

/// <summary>A branch's talks of one year, by person.</summary>
/// <param name="Withheld">How many people are left out because their names are withheld from the reader.</param>
internal sealed record TalkSheet(string Name, int Year, int Have, int Needs, int Withheld, TalkSheetPerson[] People);

/// <param name="Needed">False for somebody who left during the year.</param>
/// <param name="Talks">Those that officers held with this person.</param>
internal sealed record TalkSheetPerson(
    string Member,
    [property: NameOf("Member", Line = WithheldLine.IsDropped)] string Name,
    NamesakeHint? Namesake,
    bool Needed,
    bool Lacking,
    TalkSheetLine[] Talks
);

/// <param name="Note">Only for the talk's two people.</param>
internal sealed record TalkSheetLine(
    string Id,
    DateOnly Day,
    TalkPerson By,
    [property: PrivateText(By = "Writer", At = "At")] string? Note,
    [property: JsonIgnore] DateTimeOffset At
)
{
    [JsonIgnore]
    public string Writer => By.Member;
}
