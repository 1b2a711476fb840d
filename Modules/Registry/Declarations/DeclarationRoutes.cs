namespace Modules.Registry;

/// <summary>
/// People who say that they have no organisation. Without a session nothing is looked up: the answer is the same
/// whether the hub knows a person of this name or not.
/// </summary>
[Tags("Declarations")]
[OpenToUnconfirmed]
internal sealed class DeclarationRoutes : IRoutes
{
    private const int MaxCounties = 500;

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/declarations/places", async (TreeQueries tree, CancellationToken cancellation) =>
                Answers.Ok(await tree.Counties(MaxCounties, cancellation))
            )
            .AllowAnonymous();
        api.MapLazyPost("/declarations", Declare).AllowAnonymous();
        api.MapLazyPost("/declarations/status", Status).AllowAnonymous();
        api.MapLazyGet(
            "/me/declaration",
            async (HttpContext context, DeclarationService declarations, CancellationToken cancellation) =>
                Answers.Ok(
                    new OwnDeclarationView(await declarations.StatusOfMember(context.User.Member(), cancellation))
                )
        );
        api.MapLazyGet("/declarations", Waiting).Shows(Shown.Request, DeclarationActions.Look, "waiting");
        api.MapLazyPost(
            "/declarations/{id}/accept",
            async (string id, AcceptDeclaration request, Acting acting, DeclarationService declarations) =>
                Answers.Done(await declarations.Accept(acting, id, request))
        );
        api.MapLazyPost(
            "/declarations/{id}/answer",
            async (string id, AnswerDeclaration request, Acting acting, DeclarationService declarations) =>
                Answers.Done(await declarations.Answer(acting, id, request))
        );
    }

    private static async Task<Answer> Declare(
        Declare request,
        HttpContext context,
        DeclarationThrottle throttle,
        IOrganisationStore organisation,
        DeclarationService declarations,
        CancellationToken cancellation
    )
    {
        if (context.User.Identity?.IsAuthenticated == true)
        {
            return context.User.MustChange() ? AccountRefusals.PasswordMustChange
                : Shape.ClientId(request.RequestId)
                && await organisation.Actor(context.User.Member(), cancellation) is { } actor
                    ? Answers.Done(
                        await declarations.Declare(Receipt.IdOf(actor.Member, request.RequestId), actor, request, null)
                    )
                : CommonRefusals.Invalid;
        }

        return throttle.Count(Throttle.AddressOf(context)) is { } wait ? Answers.Refused(CommonRefusals.TooMany, wait)
            : Receipt.TryRead(request.Receipt, out var receipt)
                ? Answers.Done(
                    await declarations.Declare(Receipt.IdOf(receipt), null, request, InitialCode.Hash(receipt))
                )
            : CommonRefusals.Invalid;
    }

    private static async Task<Answer<DeclarationStatus>> Status(
        DeclarationStatusRequest request,
        HttpContext context,
        DeclarationThrottle throttle,
        DeclarationService declarations,
        CancellationToken cancellation
    )
    {
        if (throttle.Count(Throttle.AddressOf(context)) is { } wait)
        {
            return Answers.Refused(CommonRefusals.TooMany, wait);
        }

        return
            Receipt.TryRead(request.Receipt, out var receipt)
            && await declarations.Status(Receipt.IdOf(receipt), cancellation) is { } status
            ? status
            : CommonRefusals.NotFound;
    }

    private static async Task<Answer<DeclarationListView>> Waiting(
        Acting acting,
        DeclarationService declarations,
        Showing showing,
        CancellationToken cancellation
    )
    {
        if (OfficerScope.PathsOf(acting) is not { Length: > 0 } paths)
        {
            return RightRefusals.PersonnelOnly;
        }

        showing.LogAccessTo([acting.Actor.Node]);

        var lines = await OfficerScope.Read(paths, path => declarations.Waiting(path, cancellation));
        return new DeclarationListView([
            .. lines.OrderBy(static line => line.At).ThenBy(static line => line.Id, StringComparer.Ordinal),
        ]);
    }
}

/// <summary>Body of a question after a declaration.</summary>
internal sealed record DeclarationStatusRequest(string? Receipt)
{
    /// <summary>Never printed: it opens an account.</summary>
    public override string ToString() => nameof(DeclarationStatusRequest);
}

/// <summary>The member's own last declaration; absent where there is none.</summary>
internal sealed record OwnDeclarationView(DeclarationStatus? Declaration);

/// <summary>Declarations that wait at the caller's desks, the longest waiting first.</summary>
internal sealed record DeclarationListView(DeclarationLine[] Lines);
