namespace Platform.Http;

/// <summary>Whose browser will offer a microphone.</summary>
public enum WhoSpeaks
{
    /// <summary>There is no secure address.</summary>
    Nobody,

    /// <summary>Listeners use plain HTTP. Speakers go to the secure address and accept the self-made certificate there.</summary>
    AfterWarning,

    /// <summary>Every browser warns of the self-made certificate first. After that, everybody can listen and speak.</summary>
    EverybodyAfterWarning,

    /// <summary>The certificate has expired or its authority is unknown. A device that distrusts it warns listeners too.</summary>
    WhereTrusted,
    Everybody,
}

/// <param name="SecureOrigin">Absent where the hub has no secure address.</param>
/// <param name="SharedOrigin">Where links for other people lead.</param>
public sealed record HttpsView(WhoSpeaks Speakers, string? SecureOrigin, string SharedOrigin)
{
    public static HttpsView From(HttpRequest request, OwnHttps https, OwnAddress address, TimeProvider clock) =>
        new(https.Speakers(request, clock.Now()), https.SecureOrigin(request), address.For(request).Origin);
}

/// <summary>Tells pages who can speak, and at which address.</summary>
[Tags("Https")]
public sealed class HttpsRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api) =>
        api.MapLazyGet("/https", static (HttpRequest request, OwnHttps https, OwnAddress address, TimeProvider clock) =>
                Answers.Ok(HttpsView.From(request, https, address, clock))
            )
            .AllowAnonymous();
}
