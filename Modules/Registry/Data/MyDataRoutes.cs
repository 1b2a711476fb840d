namespace Modules.Registry;

/// <summary>What the hub holds about the member, as a file.</summary>
[Tags("Data")]
[OpenToUnconfirmed]
internal sealed class MyDataRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/me/data.zip", Download).Shows(Shown.Office, MyDataActions.Export);
    }

    private static async Task<IResult> Download(
        HttpContext context,
        MyDataFile file,
        Showing showing,
        Spool spools,
        CancellationToken cancellation
    )
    {
        var member = context.User.Member();
        showing.LogAccessTo([member]);

        var spool = spools.Create();
        try
        {
            await file.WriteAsync(spool, member, cancellation);
            spool.Position = 0;
            context.Response.Headers.CacheControl = "private, no-store";
            return new Download(Results.Stream(spool, "application/zip"), "my-data.zip", "我的数据");
        }
        catch
        {
            await spool.DisposeAsync();
            throw;
        }
    }
}
