using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.Options;
using Modules.Meetings;

namespace Modules.Cases;

/// <summary>
/// Asking one's branch, and answering. What is read comes from the database, what is said goes through the grain.
/// </summary>
[Tags("Consultations")]
[OpenToUnconfirmed]
internal sealed class ConsultationRoutes : IRoutes
{
    private const int MaxLog = 500;

    /// <summary>Entries that come with the page of a consultation; older ones are read from its log.</summary>
    private const int Latest = 200;

    /// <summary>Days that a desk's figures look back.</summary>
    private const int Days = 90;

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/consultations", async (Acting acting, OwnConsultations own, CancellationToken cancellation) =>
                Answers.Ok(await own.Read(acting.Actor.Member, cancellation))
            )
            .Shows(Shown.Office);
        api.MapLazyPost("/consultations", Open).Shows(Shown.Consultation).GuardsPrivateTexts().Creates();
        api.MapLazyGet("/consultations/desk", AtDesk).Shows(Shown.Consultation | Shown.Office).GuardsPrivateTexts();
        api.MapLazyGet("/consultations/{id}", Page).Shows(Shown.Consultation | Shown.Office).GuardsPrivateTexts();
        api.MapLazyGet("/consultations/{id}/log", Log).Shows(Shown.Consultation | Shown.Office).GuardsPrivateTexts();
        api.MapLazyPost("/consultations/{id}/messages", Say).Shows(Shown.Consultation).GuardsPrivateTexts();
        api.MapLazyPost("/consultations/{id}/take", ([AsParameters] ConsultationCall on) =>
                on.Do(new TakeInHand(on.By))
            )
            .Shows(Shown.Consultation)
            .GuardsPrivateTexts();
        api.MapLazyPost("/consultations/{id}/hand-over", ([AsParameters] ConsultationCall on, HandOver request) =>
                on.Do(request with { Actor = on.By })
            )
            .Shows(Shown.Consultation)
            .GuardsPrivateTexts();
        api.MapLazyPost("/consultations/{id}/close", ([AsParameters] ConsultationCall on) => on.Do(new Settle(on.By)))
            .Shows(Shown.Consultation)
            .GuardsPrivateTexts();
        api.MapLazyPost("/consultations/{id}/reopen", ([AsParameters] ConsultationCall on) => on.Do(new Reopen(on.By)))
            .Shows(Shown.Consultation)
            .GuardsPrivateTexts();
        api.MapLazyPost("/consultations/{id}/rating", ([AsParameters] ConsultationCall on, Rate request) =>
                on.Do(request with { Actor = on.By })
            )
            .Shows(Shown.Consultation)
            .GuardsPrivateTexts();
        api.MapLazyPost("/consultations/{id}/read", ([AsParameters] ConsultationCall on, MarkRead request) =>
                on.Do(request with { Actor = on.By })
            )
            .Shows(Shown.Consultation)
            .GuardsPrivateTexts();
        api.MapLazyPost("/consultations/{id}/choice", ([AsParameters] ConsultationCall on, ChooseAfterWait request) =>
                on.Do(request with { Actor = on.By })
            )
            .Shows(Shown.Consultation)
            .GuardsPrivateTexts();
        api.MapLazyPost("/consultations/{id}/refer", ([AsParameters] ConsultationCall on) =>
                on.Do(new ReferToServices(on.By))
            )
            .Shows(Shown.Consultation)
            .GuardsPrivateTexts();
        api.MapLazyPost(
            "/consultations/{id}/readers",
            async (string id, ShareConsultation request, Acting acting, ConsultationSharing sharing) =>
                Answers.Done(await sharing.Share(acting, id, request))
        );
        api.MapLazyGet("/nodes/{id}/consultations", Figures);

        api.MapLazyGet(
                "/desk-duty",
                async Task<Answer<DeskDutyView>> (Acting acting, DeskDuty duty, CancellationToken cancellation) =>
                    ConsultationQueries.DesksOf(acting) is []
                        ? RightRefusals.OfficerOnly
                        : await duty.Read(acting, cancellation)
            )
            .Shows(Shown.Office);
        api.MapLazyPost("/desk-duty/hours", async (SetDeskHours request, Acting acting, DeskDuty duty) =>
            Answers.Done(await duty.SetHours(acting, request))
        );
        api.MapLazyPost("/nodes/{id}/desk-rota", async (string id, SetDeskRota request, Acting acting, DeskDuty duty) =>
            Answers.Done(await duty.SetRota(acting, id, request))
        );
    }

    private static async Task<Answer<DeskConsultationsView>> AtDesk(
        Acting acting,
        ConsultationQueries consultations,
        IOptions<ConsultationOptions> options,
        TimeProvider clock,
        bool closed = false,
        CancellationToken cancellation = default
    )
    {
        var nodes = ConsultationQueries.DesksOf(acting);
        return nodes.Length == 0
            ? RightRefusals.OfficerOnly
            : new DeskConsultationsView(
                Limit(options),
                await consultations.OfDesk(nodes, acting.Actor.Member, closed, cancellation),
                await consultations.LateBelow(acting, clock.Now(), cancellation)
            );
    }

    private static async Task<Answer<ConsultationPageView>> Page(
        string id,
        Acting acting,
        ConsultationQueries consultations,
        IOptions<ConsultationOptions> options,
        IGrainFactory grains,
        TimeProvider clock,
        OwnConsultations own,
        CancellationToken cancellation
    )
    {
        if (await consultations.Open(acting, id, cancellation) is not { } it)
        {
            return CommonRefusals.NotFound;
        }

        var entries = await consultations.Entries(id, Math.Max(0, it.Head - Latest), Latest, cancellation);
        var parties = await consultations.Parties(it, clock.Now(), cancellation);
        var officers = parties.Officers.AsEnumerable();
        if (it.As == ConsultationSide.Officer)
        {
            var online = await grains.GetGrain<IBranchGrain>(it.Node).GetOnlineMembers();
            officers = officers.Select(o =>
                o with
                {
                    Online = Array.BinarySearch(online, o.Member, StringComparer.Ordinal) >= 0,
                }
            );
        }

        var above =
            it.As == ConsultationSide.Member ? await consultations.DeskAbove(it, clock.Now(), cancellation) : null;
        return new ConsultationPageView(
            it,
            Limit(options),
            [.. officers],
            ConsultationEntryView.GetAll(entries),
            await own.View(above, it.Member, cancellation),
            it.As == ConsultationSide.Member ? parties.Newcomers : null
        )
        {
            MayPassOn = above is not null && !it.Moved && await consultations.IsStranded(it, parties) ? true : null,
        };
    }

    private static async Task<Answer<ConsultationLogView>> Log(
        string id,
        Acting acting,
        ConsultationQueries consultations,
        long after = 0,
        int count = MaxLog,
        CancellationToken cancellation = default
    )
    {
        if (after < 0 || count is < 1 or > MaxLog)
        {
            return CommonRefusals.Invalid;
        }

        if (await consultations.Open(acting, id, cancellation) is not { } it)
        {
            return CommonRefusals.NotFound;
        }

        var entries = await consultations.Entries(id, after, count, cancellation);
        return new ConsultationLogView(
            ConsultationEntryView.GetAll(entries),
            Math.Max(it.Head, entries.Length > 0 ? entries[^1].Seq : 0)
        );
    }

    private static async Task<Answer<Consultation>> Open(
        OpenConsultation request,
        Acting acting,
        ConsultationMedia uploads,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (!Shape.Id(request.Id) || request.Topic is null)
        {
            return CommonRefusals.Invalid;
        }

        var refusal = await ValidatePicture(request.Picture, request.Id, acting, uploads, cancellation)
            ?? await ValidateFile(request.File, request.Id, acting, uploads, cancellation);
        if (refusal is not null)
        {
            return refusal;
        }

        var answer = await grains.GetGrain<IConsultationGrain>(request.Id).Open(request with { Actor = acting });
        SentContent.Note(answer.Repeat);
        return answer.Refusal is { } refused ? refused : Answers.Created(answer.Consultation!.For(acting.Actor.Member));
    }

    private static async Task<Answer<ConsultationAckView>> Say(
        [AsParameters] ConsultationCall on,
        Say request,
        ConsultationMedia uploads
    ) =>
        await ValidatePicture(request.Picture, on.Id, on.By, uploads, on.Cancellation)
        ?? await ValidateFile(request.File, on.Id, on.By, uploads, on.Cancellation)
        ?? await on.Do(request with { Actor = on.By });

    private static async Task<Answer<ConsultationFigures>> Figures(
        string id,
        HttpContext context,
        NodeAccess access,
        ConsultationQueries consultations,
        IOptions<ConsultationOptions> options,
        TimeProvider clock,
        CancellationToken cancellation
    ) =>
        await access.OpenAsync(id, context.User.Member(), cancellation) is not { } place ? CommonRefusals.NotFound
        : Rights.AuthorizeDesk(place.Actor, id) is not null ? RightRefusals.OfficerOnly
        : await consultations.Figures(id, Days, clock.Now(), options.Value.FirstReplyLimit, cancellation);

    // A picture that is not the caller's own for this very consultation looks like one that does not exist.
    private static async Task<Refusal?> ValidatePicture(
        PictureRef? picture,
        string id,
        Acting acting,
        ConsultationMedia uploads,
        CancellationToken cancellation
    ) =>
        picture is null ? null
        : !Shape.Picture(picture.Media, picture.Width, picture.Height) ? CommonRefusals.Invalid
        : await uploads.ValidateConsultAsync(id, acting.Actor.Member, picture, cancellation);

    private static async Task<Refusal?> ValidateFile(
        FileRef? file,
        string id,
        Acting acting,
        ConsultationMedia uploads,
        CancellationToken cancellation
    ) =>
        file is null ? null
        : !Shape.Id(file.Media) ? CommonRefusals.Invalid
        : await uploads.ValidateFileAsync(id, acting.Actor.Member, file, cancellation);

    internal static long Limit(IOptions<ConsultationOptions> options) =>
        (long)options.Value.FirstReplyLimit.TotalSeconds;
}

/// <summary>What a member has asked, and whom they can ask.</summary>
public sealed class OwnConsultations(
    ConsultationQueries consultations,
    IOptions<ConsultationOptions> options,
    TimeProvider clock
) : IWebFeature
{
    public async Task<OwnConsultationsView> Read(string member, CancellationToken cancellation)
    {
        var (threads, locked) = (
            consultations.OfMember(member, cancellation),
            consultations.IsLocked(member, cancellation)
        );
        var desk = await View(await consultations.Desk(member, clock.Now(), cancellation), member, cancellation);
        return new OwnConsultationsView(
            desk,
            ConsultationRoutes.Limit(options),
            await threads,
            await locked ? true : null
        );
    }

    internal async Task<DeskView?> View(Desk? desk, string member, CancellationToken cancellation) =>
        desk is null
            ? null
            : new DeskView(
                desk.Node,
                desk.NodeName,
                [.. (await consultations.Officers(desk.Node, clock.Now(), cancellation)).Where(o => o.Member != member)]
            );
}

/// <summary>What every command on a consultation comes with.</summary>
internal sealed record ConsultationCall(
    string Id,
    Acting By,
    [FromServices] ConsultationQueries Consultations,
    [FromServices] IGrainFactory Grains,
    CancellationToken Cancellation
)
{
    public async Task<Answer<ConsultationAckView>> Do(ConsultationCommand command)
    {
        // Who is no party is turned away before the grain is woken.
        if (await Consultations.Open(By, Id, Cancellation) is null)
        {
            return CommonRefusals.NotFound;
        }

        var answer = await Grains.GetGrain<IConsultationGrain>(Id).Submit(command);
        SentContent.Note(answer.Repeat);
        return answer.Refusal is { } refusal
            ? refusal
            : new ConsultationAckView(
                answer.Seq,
                answer.At,
                (command as Say)?.ClientId,
                answer.Consultation!.For(By.Actor.Member)
            );
    }
}

/// <summary>Done, and how the consultation stands now.</summary>
/// <param name="Seq">Seq of the entry; 0 where none came of it.</param>
internal sealed record ConsultationAckView(long Seq, DateTimeOffset At, string? ClientId, Consultation Consultation);

/// <summary>An entry of a consultation's log, with the one-letter names that entries of rooms have.</summary>
public sealed record ConsultationEntryView(
    long S,
    ConsultationEntryKind K,
    DateTimeOffset At,
    string By,
    string Name,
    string? Id,
    string? Who,
    string? WhoName,
    string? Text,
    PictureView? Pic,
    long? V,
    FileRef? File
)
{
    public static ConsultationEntryView[] GetAll(ConsultationEntry[] entries) =>
        Array.ConvertAll(entries, static entry => new ConsultationEntryView(
            entry.Seq,
            entry.Kind,
            entry.At,
            entry.Author,
            entry.AuthorName,
            entry.ClientId,
            entry.Subject,
            entry.SubjectName,
            entry.Text,
            PictureView.From(entry.Picture),
            entry.Value,
            entry.File
        ));
}

/// <summary>What the event <c>consultation</c> carries.</summary>
public sealed record ConsultationPushView(Consultation Consultation, ConsultationEntryView[] Entries);

/// <summary>Who answers a member, and within what time a first reply is due.</summary>
public sealed record DeskView(string Node, string NodeName, DeskOfficer[] Officers);

/// <summary>The member's own consultations, newest first; without a desk nobody can be asked.</summary>
/// <param name="Locked">After an officer's new code: earlier ones may be left out until another officer confirms the member.</param>
public sealed record OwnConsultationsView(
    DeskView? Desk,
    long LimitSeconds,
    Consultation[] Consultations,
    bool? Locked
);

/// <summary>An officer's waiting list, longest wait first, or what is closed.</summary>
/// <param name="LateBelow">How many questions at desks below have waited beyond the limit.</param>
internal sealed record DeskConsultationsView(long LimitSeconds, Consultation[] Consultations, long LateBelow);

/// <summary>One consultation with its latest entries.</summary>
/// <param name="Above">For the member: whom they can also ask once the limit has passed.</param>
/// <param name="Newcomers">For the member: officers of the desk who read it only if the member agrees.</param>
internal sealed record ConsultationPageView(
    Consultation Consultation,
    long LimitSeconds,
    DeskOfficer[] Officers,
    ConsultationEntryView[] Entries,
    DeskView? Above,
    DeskOfficer[]? Newcomers
)
{
    /// <summary>For the member: it went to a 党小组 or has no reader, so <c>above</c> can be asked at once.</summary>
    public bool? MayPassOn { get; init; }
}

internal sealed record ConsultationLogView(ConsultationEntryView[] Entries, long Head);
