using Grains.Gatherings;
using Grains.Organisation;
using Grains.Registry;
using Grains.Supervision;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Web.Core;
using Web.Organisation;

namespace Web.Supervision;

/// <summary>Members who were not seen: the branch's list, and the member's own page.</summary>
[Tags("Absences")]
public sealed class UnseenRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapGet("/nodes/{id}/unseen", List);
        api.MapPost(
            "/nodes/{id}/seen-policy",
            async ([AsParameters] YearCall on, SetSeenPolicy asked, UnseenService unseen) =>
                Answers.Done(await on.Do(node => unseen.Set(on.By, node, asked)))
        );
        api.MapGet("/unseen/{id}/name", Name);
        api.MapPost("/unseen/{id}/answer", async (string id, AnswerUnseen asked, Acting by, UnseenService unseen) =>
            Answers.Done(await unseen.Answer(by, id, asked))
        );
        api.MapPost("/unseen/{id}/transfer", async (string id, BeginTransfer asked, Acting by, UnseenService unseen) =>
            Answers.Done(await unseen.Move(by, id, asked))
        );
        api.MapGet("/me/life", Own);
        api.MapPost("/me/life/contact", async (AskContact asked, Acting by, UnseenService unseen) =>
            Answers.Done(await unseen.AskContact(by, asked))
        );
    }

    private static Task<Answer<UnseenView>> List(
        [AsParameters] YearCall on,
        DutyBooks books,
        UnseenQueries queries,
        UnseenService service,
        WithheldNames names,
        Looks looks,
        TimeProvider clock
    ) =>
        on.Read<UnseenView>(async node =>
        {
            if (
                (
                    Rights.AskPersonnel(on.By, node.Path)
                    ?? await looks.NoteAsync(on.By.Actor.Member, UnseenActions.Look, node.Id, "list")
                ) is
                { } refusal
            )
            {
                return refusal;
            }

            await books.Settle(node.Id);
            var (lines, absent) = (
                await queries.Of(node.Id, clock.Now()),
                await queries.Absent([node.Id], clock.Now())
            );
            var withheld = await names.AmongAsync(
                on.By,
                [
                    .. lines.Select(static it => new Subject(it.Member, it.Path)),
                    .. absent.Select(static it => new Subject(it.Member, it.Path)),
                ],
                default
            );
            return new UnseenView(
                node.Name,
                [
                    .. lines.Select(it =>
                        withheld.Contains(it.Member) ? it with { Member = "", Name = "", AnsweredBy = null } : it
                    ),
                ],
                [.. absent.Select(it => withheld.Contains(it.Member) ? it with { Member = "", Name = "" } : it)],
                await service.Policy(node.Id),
                Rights.LeadsDesk(on.By, node.Id)
            );
        });

    // The desk is read all day for its badge. The name is asked for apart, so that only a line that is shown counts as a look.
    private static async Task<Answer<UnseenName>> Name(
        string id,
        Acting by,
        IOrganisationStore organisation,
        UnseenQueries queries,
        WithheldNames names,
        Looks looks,
        TimeProvider clock
    ) =>
        await organisation.Actor(id, default) is not { } member || Rights.AskPersonnel(by, member.Path) is not null
            ? Rulebook.NotFound
        : await queries.One(id, clock.Now()) is not { } line
        || (await names.AmongAsync(by, [new Subject(id, line.Path)], default)).Contains(id)
            ? new UnseenName("")
        : await looks.NoteAsync(by.Actor.Member, UnseenActions.Look, id, "desk") is { } refusal ? refusal
        : new UnseenName(line.Name);

    private static async Task<Answer<OwnLifeView>> Own(
        Acting by,
        UnseenQueries queries,
        PersonalDuties duties,
        GatheringQueries gatherings,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var member = by.Actor.Member;
        var line = await queries.One(member, clock.Now());
        return new OwnLifeView(
            await queries.LastPresent(by),
            line,
            line is null ? [] : await queries.Missed(line),
            (await gatherings.OfMember(member, GatheringScope.Planned, cancellation: cancellation))
                .MinBy(static it => it.Charter.OpensAt)
                ?.Charter.Id,
            await duties.Talks(member, cancellation),
            await duties.Reviews(member)
        );
    }
}

/// <summary>A branch's members who were not seen, the longest first, and those who were absent last time.</summary>
/// <param name="MaySet">The reader may change the policy.</param>
public sealed record UnseenView(string Name, UnseenMember[] Lines, Absentee[] Absent, SeenPolicy? Policy, bool MaySet);

/// <summary>Who it is that was not seen. Empty where the line has ended, or the name is withheld from the reader.</summary>
public sealed record UnseenName(string Name);

/// <summary>What the branch's record says about the reader's organisational life.</summary>
/// <param name="Unseen">The same line that the secretary has, if there is one.</param>
/// <param name="Next">The id of the reader's next gathering.</param>
public sealed record OwnLifeView(
    DateTimeOffset? LastPresent,
    UnseenMember? Unseen,
    IReadOnlyList<MissedGathering> Missed,
    string? Next,
    IReadOnlyList<OwnTalk> Talks,
    IReadOnlyList<ActivistReview> Reviews
);
