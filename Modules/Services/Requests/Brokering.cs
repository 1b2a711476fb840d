using Modules.Cases;

namespace Modules.Services;

/// <param name="Text">All that these agencies read of the request.</param>
internal sealed record SendParts(string? RequestId, string?[]? Agencies, [Text(4_000, Lines = true)] string? Text);

/// <summary>An answer that came by phone.</summary>
/// <param name="Who">Gave it, for the agency.</param>
/// <param name="At">Unix milliseconds.</param>
internal sealed record EnterPartAnswer(
    string? RequestId,
    string? Agency,
    PartAnswer? Answer,
    [Optional, Text(4_000, Lines = true)] string? Text,
    [Text(100)] string? Who,
    long At
);

internal sealed record DropPart(string? RequestId, string? Agency, [Text(4_000, Lines = true)] string? Reason);

/// <param name="Named">Agencies may see the filer's name from now on.</param>
internal sealed record NameFiler(string? RequestId, bool Named);

/// <summary>What a request adds to its case.</summary>
/// <param name="AnsweredOn">The working day of the first answer, without pauses, of <paramref name="Days"/>.</param>
/// <param name="Broker">For who may send and settle parts now.</param>
internal sealed record ServiceRequestView(string[] Papers, bool Named, int Days, int? AnsweredOn, BrokerView? Broker);

/// <param name="Usual">The agencies that this service needs.</param>
/// <param name="Droppable">The parts that can be dropped.</param>
/// <param name="AllAgree">The whole can be answered 同意.</param>
internal sealed record BrokerView(AgencyView[] Agencies, string[] Usual, string[] Droppable, bool AllAgree);

/// <summary>What the broker does: the officer who has a request, and coordinates its parts.</summary>
internal sealed class Brokering(
    HubDatabase database,
    CaseService cases,
    CaseLimits limits,
    AgencyDirectory directory,
    WorkingDays days
) : IFeature
{
    public async Task<ServiceRequestView?> Read(CaseCaller caller, string id, CancellationToken cancellation = default)
    {
        if ((await cases.Open(caller, id, cancellation), await Find(id, cancellation)) is not ({ } file, { } request))
        {
            return null;
        }

        var agencies =
            file.Row.IsRunning && file.AuthorizeHandle() is null
                ? await directory.Serving(request.Node, cancellation)
                : null;
        return new ServiceRequestView(
            AgencyDirectory.Lines(request.Papers),
            !file.Party(CaseParty.Filer)!.IsUnnamed,
            file.Row.LimitCount,
            file.Answers is [var first, ..]
                ? Math.Max(0, days.Between(file.Row.FiledAt, first.At) - file.Row.PausedDays)
                : null,
            agencies is null
                ? null
                : new BrokerView(
                    agencies,
                    [.. AgencyDirectory.Lines(request.Usual).Intersect(agencies.Select(static it => it.Id))],
                    [.. file.Parties.Where(it => Parts.MayDrop(file, it)).Select(static it => it.Side)],
                    await Parts.AllAgree(file, database)
                )
        );
    }

    /// <summary>An agency that has answered is asked anew. One that is being waited for keeps its clock.</summary>
    public Task<Refusal?> Send(Actor actor, string id, SendParts request) =>
        Broker(actor, id, request.RequestId, "send", async (file, node) =>
        {
            var wanted = (request.Agencies ?? []).Distinct().ToArray();
            var agencies = Array.FindAll(await directory.Serving(node), it => wanted.Contains(it.Id));
            if (wanted is [] || agencies.Length < wanted.Length)
            {
                return ServiceRefusals.PartAgencies;
            }

            if (Texts.Required(() => request.Text) is not { } text)
            {
                return CaseRefusals.Text;
            }

            var limit = await limits.Get(CaseLimit.ServicePart, file.Row.FiledAt);
            foreach (var agency in agencies.Where(it => file.Party(it.Id)?.IsAwaited != true))
            {
                file.Assign(new CaseParty(agency.Id, PartyRole.Consulted, agency.Name), limit, text);
            }

            return Parts.Counted(file).Count() > Parts.Max
                ? ServiceRefusals.PartAgencies
                : ServiceKind.ValidateUnnamed(file, text);
        });

    public Task<Refusal?> Enter(Actor actor, string id, EnterPartAnswer request) =>
        OnPart(actor, id, request.RequestId, "enter", request.Agency, (file, part) =>
        {
            // Forms know minutes only. An answer older than the last one must not replace it.
            var since = Parts.Answers(file, part).Select(static it => it.Entry).LastOrDefault()?.At ?? file.Row.FiledAt;
            if (
                Texts.Required(() => request.Who) is not { } who
                || request.At > file.Now.ToUnixTimeMilliseconds()
                || request.At < since.Ms() - (since.Ms() % TimeSpan.MillisecondsPerMinute)
            )
            {
                return ServiceRefusals.PartCall;
            }

            var at = DateTimeOffset.FromUnixTimeMilliseconds(request.At);
            file.Note(
                "call",
                Readers.All,
                FormattableString.Invariant($"{part.Name} {who}，{at.ToOffset(days.Calendar.Offset):yyyy-MM-dd HH:mm}")
            );
            return Parts.Answer(file, part, request.Answer, () => request.Text);
        });

    public Task<Refusal?> Drop(Actor actor, string id, DropPart request) =>
        OnPart(actor, id, request.RequestId, "drop", request.Agency, (file, part) =>
        {
            if (!Parts.MayDrop(file, part))
            {
                return ServiceRefusals.PartAnswered;
            }

            if (Texts.Required(() => request.Reason) is not { } reason)
            {
                return CaseRefusals.Text;
            }

            file.Settle(part.Side, Parts.Dropped, reason);
            return null;
        });

    /// <summary>Only the filer decides about their name.</summary>
    public Task<Refusal?> Name(CaseCaller caller, string id, NameFiler request) =>
        cases.Act(caller, id, request.RequestId, "name", async file =>
        {
            var refusal =
                await Find(id) is null ? CommonRefusals.NotFound
                : file.Me?.Role != PartyRole.Owner ? CaseRefusals.FilerOnly
                : file.Row.IsRunning ? null
                : CaseRefusals.MovedOn;
            if (refusal is null && file.Me!.IsUnnamed == request.Named)
            {
                file.Join(file.Me with { IsUnnamed = !request.Named });
                file.Note(request.Named ? "named" : "unnamed", Readers.All);
            }

            return refusal ?? new Changes();
        });

    private Task<Refusal?> OnPart(
        Actor actor,
        string id,
        string? request,
        string what,
        string? agency,
        Func<CaseFile, CaseParty, Refusal?> take
    ) =>
        Broker(actor, id, request, what, (file, _) =>
            Task.FromResult(
                file.Party(agency ?? "") is { Role: PartyRole.Consulted } part
                    ? take(file, part)
                    : ServiceRefusals.PartAgencies
            )
        );

    private Task<Refusal?> Broker(
        Actor actor,
        string id,
        string? request,
        string what,
        Func<CaseFile, string, Task<Refusal?>> take
    ) =>
        cases.Act(CaseCaller.From(actor), id, request, what, async file =>
            (await Find(id) is { } found ? file.Handle() ?? await take(file, found.Node) : CommonRefusals.NotFound)
            ?? new Changes()
        );

    private Task<(string Node, string Papers, string Usual)?> Find(
        string id,
        CancellationToken cancellation = default
    ) =>
        database.First<(string, string, string)?>(
            $"""
            select r.node, coalesce(s.papers, ''), coalesce(s.agency || {"\n"} || s.partners, '') from service_request r
                left join agency_service s on s.id = r.service where r.file = {id}
            """,
            cancellation
        );
}
