using Microsoft.Playwright;
using IRequest = Microsoft.Playwright.IRequest;

namespace Web.Tests.Browser;

/// <summary>The code, styles, fonts and data that a page has asked for and not got yet.</summary>
internal sealed class PendingReads
{
    private readonly HashSet<IRequest> _pending = [];
    private TaskCompletionSource _none = new();

    public PendingReads(IPage page)
    {
        _none.SetResult();
        page.Request += (_, request) => Begin(request);
        page.Response += (_, response) => Answered(response.Request);
        page.RequestFinished += (_, request) => End(request);
        page.RequestFailed += (_, request) => End(request);
    }

    public Task None
    {
        get
        {
            lock (_pending)
            {
                return _none.Task;
            }
        }
    }

    // The live connection's polls and the queue at a room's entrance stay open on purpose.
    private static bool IsRead(IRequest request) =>
        request.ResourceType is "document" or "script" or "stylesheet" or "font"
        || (
            request is { ResourceType: "fetch", Method: "GET" }
            && new Uri(request.Url).AbsolutePath is var path
            && path.StartsWith("/api/", StringComparison.Ordinal)
            && !path.EndsWith("/entrance", StringComparison.Ordinal)
        );

    private void Begin(IRequest request)
    {
        lock (_pending)
        {
            if (!IsRead(request))
            {
                return;
            }

            // Nobody reports the end of what the last document was still loading.
            if (request.IsNavigationRequest)
            {
                _pending.Clear();
            }

            _pending.Add(request);
            _none = _none.Task.IsCompleted ? new(TaskCreationOptions.RunContinuationsAsynchronously) : _none;
        }
    }

    // The last document runs until the next one arrives, and may ask for more meanwhile.
    private void Answered(IRequest request)
    {
        lock (_pending)
        {
            if (request.IsNavigationRequest && _pending.Contains(request))
            {
                _pending.RemoveWhere(it => it != request);
            }
        }
    }

    private void End(IRequest request)
    {
        lock (_pending)
        {
            if (_pending.Remove(request) && _pending.Count == 0)
            {
                _none.SetResult();
            }
        }
    }
}
