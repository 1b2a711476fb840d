namespace Modules.Services;

/// <param name="Code">Of the contact's personal link.</param>
internal sealed record ReadDuty(string? Code, [Optional] string? Id);

/// <summary>What an officer would send to the route with this id in its path, from a contact.</summary>
internal sealed record ByLink<T>(string? Code, [Optional] string? Id, T? Asked);

/// <summary>值班: the same steps for officers, and for an agency's contact by a personal link.</summary>
[Tags("Appointments")]
[PartOf(OptionalPart.Services)]
[OpenToUnconfirmed]
internal sealed class DutyDayRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/rotas", async (Acting acting, RotaQueries duties) => Answers.Ok(await duties.Boards(acting)))
            .Shows(Shown.Office);
        api.MapLazyPost("/nodes/{id}/rota", async (string id, SetRota request, Acting acting, DutyRota rota) =>
            Answers.Done(await rota.Set(acting, id, request))
        );
        api.MapLazyPost("/duty-days", async (AddDutyDay request, Acting acting, DutyDays days) =>
            Answers.Done(await days.Add(DutyCaller.From(acting), request))
        );
        api.MapLazyPost(
            "/duty-days/{id}/cancel",
            async (string id, ReasonedRequest request, Acting acting, DutyDays days) =>
                Answers.Done(await days.Cancel(DutyCaller.From(acting), id, request))
        );
        api.MapLazyPost("/duty-days/{id}/swap", async (string id, SwapDuty request, Acting acting, DutyDays days) =>
            Answers.Done(await days.Swap(DutyCaller.From(acting), id, request))
        );
        api.MapLazyGet(
                "/duty-days/{id}/visitors",
                async (string id, Acting acting, NoShows noShows, AccessLog accessLog) =>
                    Answers.Found(await Visitors(DutyCaller.From(acting), id, noShows, accessLog))
            )
            .Shows(Shown.SignUp);
        api.MapLazyPost(
            "/appointments/{id}/no-show",
            async (string id, EnterNoShow request, Acting acting, NoShows noShows) =>
                Answers.Done(await noShows.Enter(DutyCaller.From(acting), id, request))
        );

        var linked = api.MapGroup("/agency-duty").AllowAnonymous();
        linked
            .MapLazyPost("/read", (ReadDuty request, AgencyAccess access, RotaQueries duties, HttpContext context) =>
                access.Read<DutyBoard>(context, request.Code, async contact => await duties.Board(contact))
            )
            .Shows(Shown.Office);
        linked.MapLazyPost(
            "/visitors",
            (ReadDuty request, AgencyAccess access, NoShows noShows, AccessLog accessLog, HttpContext context) =>
                access.Read(context, request.Code, contact =>
                    Visitors(DutyCaller.From(contact), request.Id ?? "", noShows, accessLog)
                )
        );
        linked.MapLazyPost("/add", (ByLink<AddDutyDay> sent, AgencyAccess access, DutyDays days, HttpContext context) =>
            Act(sent, access, context, (caller, _, request) => days.Add(caller, request))
        );
        linked.MapLazyPost(
            "/cancel",
            (ByLink<ReasonedRequest> sent, AgencyAccess access, DutyDays days, HttpContext context) =>
                Act(sent, access, context, days.Cancel)
        );
        linked.MapLazyPost("/swap", (ByLink<SwapDuty> sent, AgencyAccess access, DutyDays days, HttpContext context) =>
            Act(sent, access, context, days.Swap)
        );
        linked.MapLazyPost(
            "/no-show",
            (ByLink<EnterNoShow> sent, AgencyAccess access, NoShows noShows, HttpContext context) =>
                Act(sent, access, context, noShows.Enter)
        );
    }

    private static Task<Answer> Act<T>(
        ByLink<T> sent,
        AgencyAccess access,
        HttpContext context,
        Func<DutyCaller, string, T, Task<Refusal?>> act
    ) =>
        access.Act(context, sent.Code, async contact =>
            sent.Asked is { } requested
                ? await act(DutyCaller.From(contact), sent.Id ?? "", requested)
                : CommonRefusals.Invalid
        );

    /// <summary>No names are shown unless the look is on record.</summary>
    private static async Task<VisitorList?> Visitors(
        DutyCaller caller,
        string id,
        NoShows noShows,
        AccessLog accessLog
    ) =>
        await noShows.Visitors(caller, id) is { } list
        && await accessLog.NoteAsync(caller.Id, RotaActions.Look, list.Node, id) is null
        && (
            caller.Contact?.LinkedBy is not { } issuer
            || await accessLog.NoteAsync(caller.Id, AgencyActions.Use, list.Node, issuer) is null
        )
            ? list
            : null;
}
