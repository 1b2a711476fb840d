using System.Text.Json.Serialization;
using Modules.Cases;

namespace Modules.Services;

/// <summary>A request to the service desk.</summary>
/// <param name="Service">One of the directory. Without it the request needs a <paramref name="Subject"/>.</param>
/// <param name="Named">Agencies may see the filer's name.</param>
/// <param name="Unit">For which an organisation's offer is ordered.</param>
/// <param name="Question">The filer's consultation that goes on as this request.</param>
/// <param name="Visitor">For whom the counter files it.</param>
internal sealed record FileServiceRequest(
    [Optional] string? RequestId,
    [Optional] string? Service,
    [Optional, Text(CaseFile.MaxName)] string? Subject,
    [Text(CaseFile.MaxText, Lines = true)] string? Text,
    [Optional] bool Named,
    [Optional] string? Unit,
    [Optional] string? Question,
    [Optional] CounterVisitor? Visitor
);

/// <summary>Somebody without an account.</summary>
/// <param name="Code">Made by the counter's device, and handed to them.</param>
internal sealed record CounterVisitor(
    [Text(CaseFile.MaxName)] string? Name,
    [Optional, Text(100)] string? Phone,
    string? Code
)
{
    /// <summary>What is stored of the code; null where it is none.</summary>
    [JsonIgnore]
    public string? Secret { get; init; }
}

/// <summary>Files requests: one's own, a unit's order, and the counter's for people without an account.</summary>
internal sealed class ServiceRequests(
    CommandRunner commands,
    HubDatabase database,
    CaseService cases,
    CaseLimits limits,
    AgencyDirectory directory,
    IGrainFactory grains,
    TimeProvider clock
) : IFeature
{
    /// <summary>Who would read the request as it is written now.</summary>
    public async Task<(Refusal?, CaseReadership?)> Preview(
        Actor actor,
        FileServiceRequest request,
        CancellationToken cancellation = default
    )
    {
        var (refusal, filing) = await Plan(actor, request, clock.Now());
        return refusal is not null ? (refusal, null)
            : await cases.Preview(actor, filing!, cancellation) is { } readership ? (null, readership)
            : (CaseRefusals.NoDesk, null);
    }

    /// <summary>Answers the id of the case. A question or a code that comes again gives the same one.</summary>
    public async Task<CommandOutcome> File(Actor actor, FileServiceRequest request)
    {
        var outcome = await commands.RunFor(
            actor.Member,
            request.RequestId,
            $"service {request.Service} {request.Question}",
            now => Decide(actor, request, now)
        );
        // The question has a log of its own. Where this fails the filer sends again, and only this is left to do.
        return
            outcome.Refusal is null
            && request.Question is { } question
            && (await grains.GetGrain<IConsultationGrain>(question).Submit(new GoOnAsRequest(actor))).Refusal
                is { } refusal
            && refusal != ConsultationRefusals.Moved
            ? new CommandOutcome(refusal, "")
            : outcome;
    }

    private async Task<Changes> Decide(Actor actor, FileServiceRequest request, DateTimeOffset now)
    {
        var (refusal, filing) = await Plan(actor, request, now);
        var (filer, phone) = (filing?.Parties[0], Texts.Optional(() => request.Visitor!.Phone));
        refusal ??=
            Texts.Required(() => request.Text) is null ? CaseRefusals.Text
            : request.Visitor is not null
            && (filer!.Secret is null || phone is null || Texts.Required(() => request.Visitor.Name) is null)
                ? ServiceRefusals.Visitor
            : null;
        if (refusal is not null)
        {
            return refusal;
        }

        if (
            await database.First<(string File, string? Author)?>(
                $"""
                select file, author from case_entry where seq = 1 and file in (
                    select file from service_request where question = {request.Question ?? ""} union all select file
                    from case_party where secret = {filer!.Secret ?? ""})
                """
            )
            is var (known, author)
        )
        {
            return author == actor.Member ? Changes.MadeBefore().Answer(known) : CommonRefusals.Conflict;
        }

        return await cases.File(CaseCaller.From(actor), filing!, now, file =>
        {
            if (phone is not (null or ""))
            {
                file.Note("phone", CaseParty.Filer, phone);
            }

            return new Changes().Must(
                $"""
                insert into service_request (file, service, node, visitor, question, filed_at)
                values ({file.Id}, {request.Service}, {filing!.Node},
                    {(request.Visitor is null ? null : CaseCaller.SecretOf($"{filer.Name} {phone}"))},
                    {request.Question}, {now})
                """
            );
        });
    }

    private async Task<(Refusal?, NewCase?)> Plan(Actor actor, FileServiceRequest request, DateTimeOffset now)
    {
        var listed = await directory.For(actor);
        var agency = Array.Find(listed.Agencies, it => it.Services.Any(service => service.Id == request.Service));
        var unit = agency?.Units.FirstOrDefault(it => it.Id == (request.Unit ?? it.Id));
        var refusal =
            request.Visitor is not null && listed.Keeps is [] ? ServiceRefusals.Counter
            : request.Service is not null && agency is null ? CommonRefusals.NotFound
            : agency?.Kind == AgencyKind.Unit && (unit is null || request.Visitor is not null) ? ServiceRefusals.Unit
            : request.Question is { } question
            && (
                request.Visitor is not null
                || await database.First<string>(
                    $"select id from consultation where id = {question} and member = {actor.Member} and head > 0"
                )
                    is null
            )
                ? CommonRefusals.NotFound
            : null;
        if (refusal is not null)
        {
            return (refusal, null);
        }

        // What the directory does not list goes to the nearest committee that has a service desk.
        var node = (agency ?? Array.Find(listed.Agencies, static it => it.Kind != AgencyKind.Unit))?.Node
            ?? (request.Visitor is null ? await Home(actor) : listed.Keeps[0].Id);
        var name = agency?.Services.First(it => it.Id == request.Service).Name ?? request.Subject ?? "";
        var subject = string.Concat(
            (unit is null ? name : $"{name} · {unit.Name}")
                .EnumerateRunes()
                .Take(unit is null ? int.MaxValue : CaseFile.MaxName)
        );
        var filer = request.Visitor is { } visitor
            ? new CaseParty(CaseParty.Filer, PartyRole.Owner, PlainText.Clean(visitor.Name)) { Secret = visitor.Secret }
            : CaseParty.From(actor);
        return (
            null,
            new NewCase(
                CaseKind.Service,
                node,
                await limits.Get(CaseLimit.Service, now),
                subject,
                request.Text ?? "",
                filer with
                {
                    IsUnnamed = !request.Named,
                }
            )
            {
                // An officer cannot have their own request handled by themselves by way of the counter.
                Names = request.Visitor?.Name ?? "",
            }
        );
    }

    private async Task<string> Home(Actor actor) =>
        actor.Path.StartsWith("/b-", StringComparison.Ordinal)
            ? actor.Branch.Id
            : await database.First<string>(
                $"select id from node where parent is null and substr(id, 1, 2) = 'b-' and dissolved_at is null order by created_at, id"
            ) ?? actor.Branch.Id;
}
