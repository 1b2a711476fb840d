using Microsoft.Extensions.Options;
using Modules.Registry;

namespace Modules.Admin;

/// <summary>The company's directory: operators see counts, and the officers of a branch see who has left.</summary>
[Tags("Staff")]
[OpenToUnconfirmed]
internal sealed class DirectoryRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        var admin = api.MapAdmin(Duty.System);
        admin.MapLazyGet("/directory", Read);
        admin.MapLazyPost("/directory/runs", static async (Operating caller, DirectoryRuns runs) =>
            Answers.Done(await runs.Validate(caller.Operator.Id))
        );
        admin.MapLazyPost(
            "/directory/runs/{id}",
            static async (string id, DecideRun request, Operating caller, DirectoryRuns runs) =>
                Answers.Done(await runs.Decide(caller.Operator.Id, id, request.Accept))
        );
        admin.MapLazyPost(
            "/directory/officers/{id}",
            static async (string id, DecideReading request, Operating caller, PausedOfficers officers) =>
                Answers.Done(await officers.DecideAsOperator(caller.Operator.Id, id, request))
        );

        api.MapLazyGet("/leavers/officers", Officers).Shows(Shown.Office, DirectoryActions.Look);
        api.MapLazyPost(
            "/leavers/{id}/reading",
            static async (string id, DecideReading request, Acting acting, PausedOfficers officers) =>
                Answers.Done(await officers.Decide(acting, id, request))
        );
        api.MapLazyGet("/leavers", List).Shows(Shown.Roster, DirectoryActions.Look);
        api.MapLazyPost(
            "/leavers/{id}/transfer",
            static async (string id, BeginTransfer request, Acting acting, Leavers leavers) =>
                Answers.Done(await leavers.Transfer(acting, id, request))
        );
        api.MapLazyPost(
            "/leavers/{id}/keep",
            static async (string id, KeepLeaver request, Acting acting, Leavers leavers) =>
                Answers.Done(await leavers.Keep(acting, id, request))
        );
        api.MapLazyPost(
            "/leavers/{id}/unkeep",
            async (string id, TakeStepBack request, Acting acting, Leavers leavers) =>
                Answers.Done(await leavers.Unkeep(acting, id, request))
        );
    }

    private static async Task<Answer<DirectoryView>> Read(
        HttpRequest request,
        IEnumerable<IProvider> providers,
        Identities identities,
        SecondFactors factors,
        DirectoryRuns runs,
        PausedOfficers officers,
        IOptions<DirectoryOptions> directory,
        IOptions<InboxOptions> hub
    )
    {
        var (linked, (ended, working), settings) = (
            await identities.Count(),
            await factors.CountPasskeys(request.Host.Host),
            directory.Value
        );
        return new DirectoryView(
            [
                .. providers
                    .Where(static it => it.IsOn)
                    .OrderBy(static it => it.Provider)
                    .Select(it => new ConnectedView(
                        it.Provider,
                        it.Title,
                        new Uri(hub.Value.Url, $"{it.Entrance}/back").AbsoluteUri,
                        linked.GetValueOrDefault(it.Provider)
                    )),
            ],
            working,
            ended,
            settings.IsOn ? settings.Url?.GetLeftPart(UriPartial.Authority) ?? settings.File : null,
            $"{settings.At:HH:mm}",
            await runs.Latest(),
            await officers.OfOperators()
        );
    }

    private static async Task<Answer<DepartedOfficer[]>> Officers(
        Acting acting,
        PausedOfficers officers,
        Showing showing
    )
    {
        var found = await officers.GetAll(acting);
        showing.LogAccessTo(found.Select(static it => it.Member).Except([acting.Actor.Member]));

        return found;
    }

    private static async Task<Answer<IReadOnlyList<Leaver>>> List(
        Acting acting,
        Leavers leavers,
        Showing showing,
        CancellationToken cancellation,
        bool kept = false
    )
    {
        var found = await leavers.GetAll(acting, kept, cancellation);
        showing.LogAccessTo(found.Select(static it => it.Node));

        return Answers.Ok(found);
    }
}

/// <summary>What is connected for signing in, and the latest runs of the directory.</summary>
/// <param name="Passkeys">Those that work at this <c>Url</c>, and would end with another.</param>
/// <param name="PasskeysEnded">Those that were made for another <c>Url</c>.</param>
/// <param name="Source">The server or the file; absent where there is neither.</param>
/// <param name="At">The time of the nightly run.</param>
/// <param name="Officers">Officers who have left the company and have nobody above them.</param>
internal sealed record DirectoryView(
    ConnectedView[] Providers,
    int Passkeys,
    int PasskeysEnded,
    string? Source,
    string At,
    IReadOnlyList<DirectoryRun> Runs,
    DepartedOfficer[] Officers
);

/// <param name="Callback">To be registered at the provider.</param>
/// <param name="Linked">How many members have an identity there.</param>
internal sealed record ConnectedView(Provider Provider, string Title, string Callback, int Linked);

/// <param name="Accept">True: so many have left indeed. False: the directory was wrong.</param>
internal sealed record DecideRun([property: System.Text.Json.Serialization.JsonRequired] bool Accept);
