namespace Platform.Http;

/// <summary>
/// Serves the files by which 企业微信 and 微信 check who owns a domain, such as <c>WW_verify_….txt</c>. They come from a folder
/// on the server and not from the console, because whoever can place one can claim the domain.
/// </summary>
public static class VerificationFiles
{
    internal const string Folder = "verification";

    public static void MapVerificationFiles(this IEndpointRouteBuilder endpoints) =>
        endpoints.MapLazyGet("/{provider}_verify_{code}.txt", Serve).AllowAnonymous().ExcludeFromDescription();

    private static IResult Serve(string provider, string code, HubDatabase database)
    {
        var path = Path.Combine(database.Folder, Folder, $"{provider}_verify_{code}.txt");
        return
            (provider + code).All(static sign => char.IsAsciiLetterOrDigit(sign) || sign is '-' or '_')
            && File.Exists(path)
            ? Results.File(path, "text/plain")
            : Results.NotFound();
    }
}
