using System.Collections.Frozen;
using System.Reflection;
using Microsoft.AspNetCore.StaticFiles;
using Platform.Http;

namespace Web.Hosting;

/// <summary>
/// Serves the built web client (a few MB) from memory. The files are read once at startup, so no request ever becomes a
/// file system path. An unknown page gets index.html, because the client has its own router; an unknown file gets 404.
/// </summary>
public sealed class ClientFiles
{
    private const string Index = "/index.html";

    /// <summary>
    /// The start page for rooms (live meetings). It links or inlines all that a room needs, and is the same for everybody
    /// (<c>scripts/roomPage.ts</c>).
    /// </summary>
    private const string RoomPage = "/room.html";
    private const string HashedFolder = "/assets/";
    private const string Resources = "wwwroot";

    private readonly FrozenDictionary<string, ClientFile> _files;

    public ClientFiles(WebSettings settings) => _files = Read(settings.ClientFolder);

    /// <summary>Whether a client was built; without one only the API is served.</summary>
    public bool Any => _files.Count > 0;

    /// <summary>
    /// Middleware that serves hashed assets early. They are most of a first visit's requests, and need neither routing
    /// nor a session.
    /// </summary>
    public Task ServeHashed(HttpContext context, RequestDelegate next) =>
        context.Request is { Method: "GET", Path.Value: { } path, Headers.Authorization.Count: 0 }
        && path.StartsWith(HashedFolder, StringComparison.Ordinal)
            ? Serve(context)
            : next(context);

    public async Task Serve(HttpContext context)
    {
        var path = context.Request.Path.Value ?? "/";
        var file = _files.GetValueOrDefault(path)
            ?? (Path.HasExtension(path) ? null : StartPageOf(context.Request.Path));
        if (file is null)
        {
            context.Response.StatusCode = StatusCodes.Status404NotFound;
            return;
        }

        var headers = context.Response.Headers;
        SecurityHeaders.AllowInline(headers, file.Inline);
        headers.CacheControl = file.CacheControl;
        headers.ETag = file.ETag;
        headers.Vary = "Accept-Encoding";
        if (context.Request.Headers.IfNoneMatch.ToString().Contains(file.ETag, StringComparison.Ordinal))
        {
            context.Response.StatusCode = StatusCodes.Status304NotModified;
            return;
        }

        var (bytes, encoding) = file.GetEncoded(context.Request.Headers.AcceptEncoding.ToString());
        headers.ContentEncoding = encoding;
        context.Response.ContentType = file.ContentType;
        context.Response.ContentLength = bytes.Length;
        if (!HttpMethods.IsHead(context.Request.Method))
        {
            await context.Response.Body.WriteAsync(bytes, context.RequestAborted);
        }
    }

    // The page for confidential reports is a separate client, which uses no session.
    private ClientFile? StartPageOf(PathString path)
    {
        if (path.StartsWithSegments(Unobserved.Page))
        {
            return _files.GetValueOrDefault(Unobserved.Page + Index);
        }

        var roomPage = path.StartsWithSegments("/room") ? _files.GetValueOrDefault(RoomPage) : null;
        return roomPage ?? _files.GetValueOrDefault(Index);
    }

    private static FrozenDictionary<string, ClientFile> Read(string folder)
    {
        var types = new FileExtensionContentTypeProvider
        {
            Mappings = { [".webmanifest"] = "application/manifest+json" },
        };
        var all = ReadEmbedded() is { Count: > 0 } embedded ? embedded : ReadFolder(Path.GetFullPath(folder));
        return all
            .Keys.Where(static path =>
                !path.Contains("/.", StringComparison.Ordinal) && Path.GetExtension(path) is not (".br" or ".gz")
            )
            .ToFrozenDictionary(
                static path => path,
                path => new ClientFile(
                    TypeOf(types, path),
                    path,
                    path.StartsWith(HashedFolder, StringComparison.Ordinal),
                    all
                ),
                StringComparer.Ordinal
            );
    }

    private static Dictionary<string, byte[]> ReadFolder(string root) =>
        !Directory.Exists(root)
            ? []
            : Directory
                .EnumerateFiles(root, "*", SearchOption.AllDirectories)
                .ToDictionary(file => "/" + Path.GetRelativePath(root, file).Replace('\\', '/'), File.ReadAllBytes);

    /// <summary>Reads the client from embedded resources, as a single-file release has it.</summary>
    private static Dictionary<string, byte[]> ReadEmbedded() =>
        Assembly.GetEntryAssembly() is not { } program
            ? []
            : program
                .GetManifestResourceNames()
                .Where(static name => name.StartsWith(Resources + "/", StringComparison.Ordinal))
                .ToDictionary(
                    static name => name[Resources.Length..].Replace('\\', '/'),
                    name =>
                    {
                        using var reader = new BinaryReader(program.GetManifestResourceStream(name)!);
                        return reader.ReadBytes((int)reader.BaseStream.Length);
                    }
                );

    private static string TypeOf(FileExtensionContentTypeProvider types, string path)
    {
        var type = types.TryGetContentType(path, out var known) ? known : "application/octet-stream";
        return type.StartsWith("text/", StringComparison.Ordinal) ? type + "; charset=utf-8" : type;
    }
}
